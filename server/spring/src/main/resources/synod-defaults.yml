# Defaults that all services share; each imports this file in its own application.yml. What stands here wins over the
# file that imports it, so that one says only what is not said here.
server:
  address: 127.0.0.1
  shutdown: graceful
  # The caller is where the connection comes from, on every platform: headers about it can be invented.
  forward-headers-strategy: none
  # Room for all streams and headers that a value may have, in a query in which every byte is percent-encoded.
  max-http-request-header-size: 48KB
  tomcat:
    threads:
      max: 16
      min-spare: 2
    # The applications of a failed member all connect at once, and the kernel delays or resets those beyond this backlog.
    accept-count: 4096
    # A connection that is idle costs little; how many may read the log has a bound of its own.
    # There are fewer where the process may open few files.
    max-connections: ${synod.http-connections-max:8192}
    # By default a connection ends after 100 requests, and who submits at full speed would connect all the time.
    max-keep-alive-requests: -1

spring:
  main:
    banner-mode: off
  jmx:
    enabled: false
  autoconfigure:
    # What class path and starters bring along and no service needs: it costs time at the start, and memory.
    exclude:
      - org.springframework.boot.autoconfigure.aop.AopAutoConfiguration
      - org.springframework.boot.integration.autoconfigure.metrics.IntegrationMetricsAutoConfiguration
      - org.springframework.boot.micrometer.metrics.autoconfigure.ssl.SslMetricsAutoConfiguration
      - org.springframework.boot.micrometer.metrics.autoconfigure.task.TaskExecutorMetricsAutoConfiguration
      - org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration
      - org.springframework.boot.micrometer.observation.autoconfigure.ScheduledTasksObservationAutoConfiguration
      - org.springframework.boot.persistence.autoconfigure.PersistenceExceptionTranslationAutoConfiguration
      - org.springframework.boot.servlet.autoconfigure.MultipartAutoConfiguration
      - org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration
      - org.springframework.boot.transaction.autoconfigure.TransactionManagerCustomizationAutoConfiguration
      - org.springframework.boot.webmvc.autoconfigure.WebMvcObservationAutoConfiguration
  lifecycle:
    timeout-per-shutdown-phase: 6s
  mvc:
    # It would take the body of a PUT that says it is a form, as curl's do, before the call could read it.
    formcontent:
      filter:
        enabled: false
    log-resolved-exception: false
    problemdetails:
      enabled: true

logging:
  # Levels follow from paxos.log.verbosity: a level that stood here would win over it.
  pattern:
    console: "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{0} - %msg%n%ex"

management:
  endpoints:
    jackson:
      # The node brings a mapper of its own, which writes ids as text.
      isolated-json-mapper: false
    web:
      exposure:
        include: health, info, metrics, prometheus, integrationgraph, loggers, paxos, rejoin, members, trim, backup, continue, scrub, repair
  endpoint:
    health:
      # Its details are shown to all, or to who has a token, as paxos.security.tokens says.
      show-components: always
      probes:
        enabled: true
      status:
        order: down, out-of-service, damaged, up, unknown
      group:
        liveness:
          include: livenessState, loop, storage
          # What a restart does not fix is no reason for one: a learner whose store failed, beside an acceptor that votes.
          status:
            order: down, up, unknown
        readiness:
          include: readinessState, loop, transport, storage, removal
        # For the readiness probe of Kubernetes, by which it counts whom it may disrupt: up only for a member that votes and has caught up.
        member:
          include: readinessState, loop, transport, storage, removal, membership
  health:
    defaults:
      enabled: false
  info:
    build:
      enabled: true
    java:
      enabled: true
  metrics:
    enable:
      # The flow's own timers: paxos.transport.* counts the same, and this would be taken on the loop.
      spring.integration: false
