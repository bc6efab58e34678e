# One file for the five services; which one an image holds is said by an argument:
#
#   docker build --build-arg SERVICE=acceptor -t synod-acceptor .      (or proposer, learner, client, replica)
#
# The first stage compiles from source and unpacks the archive that is installed elsewhere, so the five images share all but the last steps.
# The tests give it a context that has the archive already; .dockerignore keeps that archive out of the context of a checkout.

FROM maven:3.9.11-eclipse-temurin-25 AS build
WORKDIR /src
COPY . .
RUN { [ -d deploy/distribution/target ] || mvn -B -q -Pquick,release -Dsynod.phase.platform=none package -am -pl deploy/distribution; } \
    && mkdir -p /libraries/lib /programs \
    && tar -xzf deploy/distribution/target/synod-*.tar.gz -C /programs --strip-components=1 \
    && install -m 755 deploy/docker/* /programs/bin \
    && find /programs/lib -name '*.jar' ! -name 'synod-*' -exec mv -t /libraries/lib {} +

FROM eclipse-temurin:25.0.3_9-jre-noble
RUN groupadd --gid 10001 synod \
    && useradd --uid 10001 --gid synod --no-create-home --home-dir /var/lib/synod --shell /usr/sbin/nologin synod \
    && install -d -o synod -g synod /var/lib/synod \
    && install -d -o synod -g synod -m 711 /etc/synod \
    && install -d -o synod -g synod -m 700 /etc/synod/cluster /etc/synod/client /etc/synod/http /etc/synod/operator
WORKDIR /opt/synod
# What changes least comes first, so that a new version of the services is a small download.
COPY --from=build /libraries/ ./
COPY --from=build /programs/ ./
RUN ln -s /opt/synod/bin/synod /usr/local/bin/synod

# The flags of the JVM, to be replaced as a whole; SYNOD_JAVA_OPTS adds to them, comes later and so wins. They are those
# of the launcher, but that the heap is a share of the container's memory, whose rest the stores and commands need.
ENV SYNOD_JVM_FLAGS="@/opt/synod/lib/service.options -XX:MaxRAMPercentage=50 -XX:+UseTransparentHugePages -Xlog:pagesize=off"
# The command line keeps there what makes it start fast.
ENV XDG_CACHE_HOME=/tmp
ARG SERVICE
ENV SYNOD_SERVICE=${SERVICE}

# Starts the service once, asks it what it will be asked, and keeps the classes that this took, loaded and linked: with
# this cache a start takes less than half the processor time. It also shows that the image starts at all.
RUN bin/train-aot

# A container is reached from outside of its own loopback. So it refuses to start without a file of keys (PAXOS_SECURITY_KEYFILE)
# and tokens (PAXOS_SECURITY_TOKENSFILE), which bin/make-keys makes, and without TLS (SERVER_SSL_BUNDLE). In a trusted network,
# PAXOS_SECURITY_ALLOWPLAINTEXT, PAXOS_SECURITY_ALLOWOPENHTTP and PAXOS_SECURITY_ALLOWPLAINHTTP lift these demands, in that order.
# Volumes that are mounted below /etc/synod belong to this user alone.
ENV SERVER_ADDRESS=0.0.0.0 PAXOS_TRANSPORT_BINDADDRESS=0.0.0.0
# What is kept is kept in the volume, below its root, which may hold what is the file system's own.
ENV PAXOS_ACCEPTOR_DATADIRECTORY=/var/lib/synod/acceptor PAXOS_LEARNER_DATADIRECTORY=/var/lib/synod/learner \
    MANAGEMENT_METRICS_SYSTEM_DISKSPACE_PATHS=/var/lib/synod
USER 10001:10001
VOLUME /var/lib/synod
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=5s --timeout=4s --start-period=60s --retries=3 CMD ["/opt/synod/bin/healthcheck"]
ENTRYPOINT ["/opt/synod/bin/start"]
