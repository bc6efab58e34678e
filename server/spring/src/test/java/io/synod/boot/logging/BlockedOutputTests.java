package io.synod.boot.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.boot.config.ServiceRunner;
import io.synod.cluster.property.ConfigurationException;
import io.synod.logging.Logger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Processes whose standard output and standard error are one pipe, which the test reads late or never. */
class BlockedOutputTests {

    private static final Duration SOON = Duration.ofSeconds(40);
    private static final int LINES = 2 * NonBlockingAppender.LINES_MAX;
    private static final String LOGGED = "logged";
    private static final String RELOADED = "RELOADED";

    /** Logs more than a pipe and a queue hold, makes the file {@value #LOGGED}, and ends as {@code end} says. */
    @SpringBootConfiguration(proxyBeanMethods = false)
    static class Talker {
        @Bean
        Object talk(Environment environment) throws IOException {
            if (environment.containsProperty("reload")) {
                reload(Path.of(environment.getRequiredProperty("logging.config")));
            }
            Logger log = Logger.named("talker");
            for (int number = 0; number < environment.getProperty("lines", Integer.class, LINES); number++) {
                log.info("line {} {}", number, "x".repeat(200));
            }
            Files.createFile(Path.of(LOGGED));
            return switch (environment.getProperty("end", "normally")) {
                case "refused" -> throw new ConfigurationException("paxos.id", "7", "is wrong");
                case "broken" -> throw new IllegalStateException("the last words");
                default -> "done";
            };
        }

        private static void reload(Path file) {
            var root = (ch.qos.logback.classic.Logger) org.slf4j.LoggerFactory.getLogger("ROOT");
            await().atMost(SOON).pollInterval(Duration.ofMillis(500)).until(() -> {
                if (root.getAppender(RELOADED) instanceof NonBlockingAppender) {
                    return true;
                }
                Files.writeString(file, configuration(RELOADED));
                return false;
            });
        }

        public static void main(String[] args) {
            ServiceRunner.run(Talker.class, args);
        }
    }

    @TempDir
    private Path directory;
    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void kill() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    private static String configuration(String appender) {
        return """
                <configuration scan="true" scanPeriod="100 milliseconds">
                  <appender name="NAME" class="ch.qos.logback.core.ConsoleAppender">
                    <encoder><pattern>%msg%n</pattern></encoder>
                  </appender>
                  <logger name="talker" additivity="false"><appender-ref ref="NAME"/></logger>
                  <logger name="org.springframework" level="OFF"/>
                  <root level="INFO"><appender-ref ref="NAME"/></root>
                </configuration>
                """.replace("NAME", appender);
    }

    /** Returns the process once its thread has got past all its lines, of which none has been read. */
    private Process talk(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-cp",
                System.getProperty("java.class.path"), Talker.class.getName(),
                "--spring.main.web-application-type=none", "--spring.main.banner-mode=off"));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
        processes.add(process);
        await("the lines are logged").atMost(SOON).pollInterval(Duration.ofMillis(10))
                .until(() -> Files.exists(directory.resolve(LOGGED)));
        return process;
    }

    private static int exitStatus(Process process) throws InterruptedException {
        assertThat(process.waitFor(SOON.toSeconds(), TimeUnit.SECONDS)).as("the process ends").isTrue();
        return process.exitValue();
    }

    @Test
    void aBlockedOutputStopsNoThreadAndNoOtherOutputAndTheProcessEnds() throws Exception {
        // These lines overfill the pipe but fit a queue, so the file gets them all, however slow its disk is.
        Process process = talk("--lines=1500", "--end=refused", "--logging.file.name=service.log");
        assertThat(exitStatus(process)).isEqualTo(78);
        assertThat(directory.resolve("service.log")).content().contains("line 0 ", "line 1499 ");
    }

    @Test
    void anOutputThatIsReadAgainGetsTheNumberOfDroppedLinesInItsFormat() throws Exception {
        Process process = talk("--logging.structured.format.console=logstash");
        List<String> lines = process.inputReader(UTF_8).lines().toList();
        assertThat(lines).allMatch(line -> line.startsWith("{\"@timestamp\""))
                .anyMatch(line -> line.matches(".*\"message\":\"Dropped \\d+ log lines between .*"));
        assertThat(exitStatus(process)).isZero();
    }

    @Test
    @Tag("slow")
    void theLastLinesOfAFailedStartReachALateReader() throws Exception {
        Process process = talk("--lines=1500", "--end=broken", "--logging.register-shutdown-hook=false");
        // Without a wait for its queue, the process would end in this time.
        var _ = process.waitFor(500, TimeUnit.MILLISECONDS);
        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).contains("line 1499 ",
                "Application run failed", "the last words").doesNotContain("Dropped");
        assertThat(exitStatus(process)).isEqualTo(1);
    }

    /** The file turns Spring's loggers off, so the failure goes to the handler of uncaught exceptions. */
    @Test
    @Tag("slow")
    void anOperatorsConfigurationIsQueuedAfterAReloadAndAnUncaughtExceptionEndsTheProcess() throws Exception {
        Path file = Files.writeString(directory.resolve("own.xml"), configuration("FIRST"));
        Process process = talk("--logging.config=" + file, "--reload=true", "--end=broken");
        assertThat(exitStatus(process)).isEqualTo(1);
    }
}
