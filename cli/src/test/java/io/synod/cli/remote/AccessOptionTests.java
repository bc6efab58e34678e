package io.synod.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cli.SynodCommand;
import io.synod.cli.shared.ExitStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessOptionTests {

    @ParameterizedTest
    @Timeout(8)
    @CsvSource(delimiter = '|', textBlock = """
            tail --url https://s3cret@HOST          | USAGE       | --url: the connection string has another form
            tail --url s3cret                       | USAGE       | synod://[TOKEN@]host
            tail --url=                             | USAGE       | --url: the connection string
            tail --url URL --data here              | USAGE       | --data and --url both select
            import --url URL --cluster file         | USAGE       | --cluster and --url both select
            tail --url URL -l 1                     | USAGE       | --learner needs the cluster file
            erasures --url URL --learner 1          | USAGE       | --learner needs the cluster file
            submit --url URL -p 0 a                 | USAGE       | --proposer needs the cluster file
            submit --url URL --deadline 0s a        | USAGE       | --deadline
            streams --url URL --token-file missing  | USAGE       | the token file missing
            streams --url URL?ca=missing.pem        | USAGE       | missing.pem
            status --url URL                        | USAGE       | status needs the cluster file
            backup --url=URL                        | USAGE       | backup needs the cluster file
            members --url URL                       | USAGE       | members needs the cluster file
            tail URL                                | USAGE       | synods://TOKEN@
            URL                                     | USAGE       | no such command
            tail --uri=URL                          | USAGE       | did you mean --url
            tail --cluster URL                      | USAGE       | TOKEN@
            submit --url URL a                      | UNREACHABLE | cannot be reached
            tail --follow --url URL                 | UNREACHABLE | cannot be reached
            erase user-1 --yes --url URL            | UNREACHABLE | cannot be reached
            """)
    void aMistakeIsNamedAtOnceAndWithoutTheToken(String line, ExitStatus expected, String message) throws IOException {
        // The socket holds a port at which nothing listens.
        try (Socket down = new Socket()) {
            down.bind(new InetSocketAddress("127.0.0.1", 0));
            String[] arguments = line.replace("URL", "synods://s3cret=@HOST")
                    .replace("HOST", "127.0.0.1:" + down.getLocalPort()).split(" ");
            StringWriter err = new StringWriter();

            int status = SynodCommand.commandLineFor(arguments).setErr(new PrintWriter(err, true)).execute(arguments);

            assertThat(err.toString()).contains(message).doesNotContain("s3cret");
            assertThat(err.toString().lines().filter(one -> !one.startsWith("Try "))).hasSize(1);
            assertThat(status).isEqualTo(expected.code());
        }
    }
}
