package io.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sets {@code SYNOD_URL} beside other settings. The file's cluster is at HERE, and no cluster answers. */
@Timeout(20)
class ClusterGuardTests {

    @TempDir
    private Path data;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tail                   | 127.0.0.1:HERE  | SYNOD_DATA    |
            stop                   | localhost:HERE  | SYNOD_DATA    |
            status                 | 127.0.0.1:HERE  | SYNOD_CLUSTER |
            tail                   | 127.0.0.1:THERE |               |
            up                     | 127.0.0.1:THERE |               |
            up                     | 127.0.0.1:THERE | EMPTY         |
            keygen                 | wrong/?         | SYNOD_DATA    |
            backup --verify folder | 127.0.0.1:THERE | SYNOD_DATA    |
            stop --data none       | 127.0.0.1:THERE | SYNOD_DATA    |
            members --cluster none | wrong/?         | SYNOD_DATA    |
            tail --url synod://a   | 127.0.0.1:THERE | SYNOD_CLUSTER |
            submit a               | 127.0.0.1:THERE | SYNOD_DATA    | by --url or --cluster or --data
            erase ann --yes        | 127.0.0.1:THERE | SYNOD_CLUSTER | but SYNOD_CLUSTER names
            backup folder          | 127.0.0.1:THERE | SYNOD_DATA    | no address in common
            stop                   | 127.0.0.1:THERE | SYNOD_DATA    | Choose the cluster by --data, or unset
            up                     | 127.0.0.1:THERE | SYNOD_DATA    | but SYNOD_DATA names
            tail                   | 127.0.0.1:THERE | EMPTY         | which has no cluster
            retention              | 127.0.0.1:THERE |               | retention takes no connection string
            restore folder         | 127.0.0.1:THERE |               | restore takes no connection string
            stop                   | 127.0.0.1:THERE |               | stop takes no connection string
            tail                   | wrong/?         | SYNOD_DATA    | SYNOD_URL: the connection string
            """)
    void aCommandBeginsOnlyIfAllSettingsNameOneClusterOrAnOptionDecides(String line, String host,
            @Nullable String other, @Nullable String refusal) throws Exception {
        try (Socket here = unanswered(); Socket there = unanswered()) {
            Path file = Files.writeString(data.resolve("cluster.properties"),
                    "paxos.cluster.replicas=127.0.0.1:" + (here.getLocalPort() - 1_000));
            Map<String, String> variables = new HashMap<>(Map.of("SYNOD_URL", "synod://s3cret@"
                    + host.replace("THERE", "" + there.getLocalPort()).replace("HERE", "" + here.getLocalPort())));
            if ("EMPTY".equals(other)) {
                variables.put("SYNOD_DATA", data.resolve("empty").toString());
            } else if (other != null) {
                variables.put(other, (other.equals("SYNOD_DATA") ? data : file).toString());
            }
            String[] words = line.split(" ");
            ClusterGuard guard =
                    new ClusterGuard(SynodCommand.commandLineFor(words).parseArgs(words).subcommand(), variables::get);

            if (refusal == null) {
                guard.check();
            } else {
                CommandFailure failure =
                        assertThatExceptionOfType(CommandFailure.class).isThrownBy(guard::check).actual();
                assertThat(failure.getMessage()).contains(refusal).doesNotContain("s3cret");
                assertThat(failure.status()).isEqualTo(ExitStatus.USAGE);
            }
        }
    }

    /** Returns a socket that holds a port at which nothing listens. */
    private static Socket unanswered() throws IOException {
        Socket socket = new Socket();
        socket.bind(new InetSocketAddress("127.0.0.1", 0));
        return socket;
    }
}
