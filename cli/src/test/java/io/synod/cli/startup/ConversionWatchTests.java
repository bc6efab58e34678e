package io.synod.cli.startup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConversionWatchTests {

    @Test
    void onlyANewLineOfAConversionIsProgress(@TempDir Path directory) throws IOException {
        Path log = Files.write(directory.resolve("replica-0.log"),
                List.of("09:00:10 The conversion of store/engine has written 10 of 90 bytes"));
        ConversionWatch watch = new ConversionWatch();
        watch.add(log);
        watch.add(directory.resolve("replica-1.log"));
        assertThat(watch.takeProgress()).as("an earlier run").isEmpty();

        String line = "09:30:10 The conversion of store/engine has written 10 of 90 bytes";
        String other = "The store in replica-0 is still being opened";
        Files.write(log, List.of(line, other), StandardOpenOption.APPEND);
        assertThat(watch.takeProgress()).containsExactly(line);

        Files.write(log, List.of(other), StandardOpenOption.APPEND);
        assertThat(watch.takeProgress()).as("a disk that hangs").isEmpty();
    }
}
