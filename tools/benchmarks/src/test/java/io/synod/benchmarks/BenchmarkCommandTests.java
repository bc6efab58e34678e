package io.synod.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.ParseResult;

class BenchmarkCommandTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nothing-of-the-kind                       | nothing-of-the-kind
            compare /no/checkout                      | /no/checkout is no checkout of Synod
            compare . --duration 1500ms               | must be whole seconds
            compare . --points 100                    | no such point: 100
            peers --against etcd                      | etcd has no client that appends
            latency --against etcd                    | etcd has no client for a fixed rate
            latency --shares 50,0                     | --shares
            latency --warmup 0s                       | --warmup must be 2s or more
            options --rate 5                          | --with
            options --with= --warmup 1s               | --warmup must be 3s or more
            events --rows read-1,write-7              | write-7
            events --seconds 0                        | --seconds
            events --transport tcp                    | tcp
            events --memory                           | PostgreSQL is durable
            projection --events 0                     | --events
            interfaces --through rust                 | rust
            interfaces --turns 6                      | --turns
            networks --on moon                        | moon
            soak --minutes 2 --every 3                | --every
            sickness kafka                            | no such system: kafka
            limits 1 --memory                         | write 'memory' after TURNS
            erasure --millions 0                      | --millions
            sickness synod killed 4                   | '4'
            """)
    void wrongArgumentsAreRefusedBeforeAnythingStarts(String arguments, String cause) {
        StringWriter err = new StringWriter();
        assertThat(BenchmarkCommand.commandLine().setErr(new PrintWriter(err)).execute(arguments.split(" ")))
                .isEqualTo(2);
        assertThat(err.toString()).contains(cause);
    }

    @Test
    void theValueOfAnOptionOfSynodUpIsNotTakenForAParameter() {
        ParseResult parsed =
                BenchmarkCommand.commandLine().parseArgs("limits", "100", "--acceptors", "5").subcommand();
        assertThat(parsed.matchedPositionals()).hasSize(1);
        assertThat(parsed.unmatched()).containsExactly("--acceptors", "5");
    }
}
