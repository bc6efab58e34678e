package io.synod.system.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.FreePorts;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a replica on the folder that {@code synod init} has written for its host. */
@Tag(Tags.SECURITY)
@Tag(Tags.SLOW)
class InitTlsIT {

    private static final Duration SOON = Duration.ofSeconds(90);

    @TempDir
    private Path directory;

    private List<String> bash(String lines) {
        return List.of("env", "-C", directory.toString(), "SYNOD_BUILD=skip", "SYNOD_JAVA_OPTS=" + Synod.QUICK_START,
                "bash", "-ec", lines, Synod.root().resolve("synod").toString());
    }

    private Commands.Ended run(String lines) {
        return Commands.run(SOON, bash(lines));
    }

    @Test
    void theOperatorsTokenIsTakenOnlyOverTls() throws IOException {
        int udpPort = FreePorts.ofMember();
        int httpPort = udpPort + 1_000;
        Commands.Ended init = run("\"$0\" init orders 127.0.0.1:" + udpPort);
        assertThat(init.exit()).as(init.output()).isZero();
        Process replica = new ProcessBuilder(bash("SYNOD_CONF=orders/127.0.0.1 exec \"$0\" run replica-0 &> log"))
                .start();
        try {
            // The images ask in this way, since their shell does not speak TLS.
            String healthcheck = "SYNOD_SERVICE=replica SERVER_SSL_BUNDLE=synod SERVER_PORT=" + httpPort
                    + " bash \"${0%/*}/deploy/docker/healthcheck\"";
            Await.until("the replica answers", SOON, () -> run(healthcheck).exit() == 0, () -> run("cat log").output());

            assertThat(run("""
                    "$0" submit --cluster orders/cluster.yml --deadline 60s '1 Elm Street' > /dev/null
                    "$0" tail --url "synods://$(< orders/ops.token)@127.0.0.1:%d?ca=orders/authority.pem"
                    """.formatted(httpPort)).output()).contains("\t1 Elm Street");
            // Bash writes line by line, and the replica closes after the first, so "cat" sends the request at once.
            assertThat(run("""
                    printf 'GET /api/values HTTP/1.0\\r\\nAuthorization: Bearer %%s\\r\\n\\r\\n' \\
                      "$(< orders/ops.token)" > request
                    exec 3<> /dev/tcp/127.0.0.1/%d
                    cat request >&3
                    cat <&3
                    """.formatted(httpPort)).output()).contains("requires TLS").doesNotContain("Elm");
        } finally {
            replica.destroyForcibly().onExit().join();
        }
    }
}
