package io.synod.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Commands;
import io.synod.system.support.Hosts;
import io.synod.system.support.Requirement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the script by which a deleted pod waits, against given answers and on a clock that its pauses advance. */
@Tag("long")
class BeforeStopTests {

    /** The namespaces give the script a {@code /tmp} and a process 1 of its own. After an hour, an operator ends it. */
    private static final String POD = """
            script="$(< deploy/docker/before-stop)"
            mount -t tmpfs none /tmp
            export SYNOD_SERVICE=replica PAXOS_ID=2 PAXOS_SECURITY_HTTPTOKENFILE=token
            sleep() { SECONDS=$((SECONDS + $1)); echo "$SECONDS" > /tmp/waited; ((SECONDS < 3600)) || : > /tmp/stop; }
            getent() { :; }
            timeout() { [[ "$*" != *healthcheck ]] || return "$PROBE"; echo "$ANSWER"; return "$STATUS"; }
            export -f sleep getent timeout
            exec 3>&1 > /dev/null
            bash -c "$script" before-stop synod-ready
            cat /tmp/waited >&3
            """;

    @ParameterizedTest
    @CsvSource({"replica-2 may stop, 0, 0, 5", "replica-2 must not stop yet, 1, 0, 3600",
            "replica-2 must not stop yet: it may hang, 1, 0, 90", "'', 137, 1, 90", "'', 137, 0, 300",
            "too little memory, 1, 0, 300", "the token is refused, 3, 0, 300"})
    void onlyAPodThatIsKnownToBeNeededWaitsLong(String answer, int status, int probe, int seconds) {
        Requirement.NAMESPACES.orSkip(getClass(), Hosts.arePossible());

        Commands.Ended ended = Commands.run(Duration.ofMinutes(1), List.of("env", "ANSWER=" + answer,
                "STATUS=" + status, "PROBE=" + probe,
                "unshare", "--pid", "--fork", "--mount-proc", "bash", "-ec", POD));

        assertThat(ended.exit()).as(ended.output()).isZero();
        assertThat(Integer.parseInt(ended.output().strip())).isBetween(seconds - 5, seconds + 30);
    }
}
