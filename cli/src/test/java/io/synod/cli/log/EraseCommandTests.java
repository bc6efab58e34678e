package io.synod.cli.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cli.SynodCommand;
import io.synod.cli.shared.ExitStatus;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EraseCommandTests {

    /** It has no cluster file, so no command of these tests finds a service to call. */
    @TempDir
    private Path data;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            user-17                           | --yes confirms that
            user-* --yes                      | ends in *
            --yes --wait                      | needs a STREAM
            --wait --up-to 4:0                | needs a STREAM
            --format json                     | needs a STREAM
            user-17 --yes --up-to 42          | such as 42:7
            user-17 --yes --timeout 5         | --timeout needs --wait
            user-17 --yes --wait --timeout -1 | --timeout
            """)
    void aWrongCommandLineIsRefusedBeforeTheClusterIsAsked(String line, String message) {
        String[] arguments = Stream.concat(Stream.of("erase", "--data", data.toString()), Stream.of(line.split(" ")))
                .toArray(String[]::new);
        StringWriter err = new StringWriter();

        int status = SynodCommand.commandLineFor(arguments).setErr(new PrintWriter(err, true)).execute(arguments);

        assertThat(status).isEqualTo(ExitStatus.USAGE.code());
        assertThat(err.toString()).contains(message);
    }
}
