package io.synod.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first program of the guide, compiled and run by a real Java 21 with what its one dependency brings. */
@Tag(Tags.LIBRARY)
@Tag(Tags.MAIN_PATH)
class GuideIT {

    private static final Pattern PROGRAM = Pattern.compile("```java\\n(.*?)```", Pattern.DOTALL);

    /** Returns the source of the class {@code Ledger}. */
    static String program() throws IOException {
        Matcher program = PROGRAM.matcher(Files.readString(Synod.root().resolve("docs/guide.md")));
        assertThat(program.find()).isTrue();
        return program.group(1);
    }

    @Test
    void itCountsOnFromRunToRun(@TempDir Path directory) throws Exception {
        String java = Program.java21(GuideIT.class);
        Files.writeString(directory.resolve("Ledger.java"), program());
        String classPath = Program.libraries() + "/*";

        assertThat(run(directory, java, "--version")).containsPattern("^\\w+ 21\\b");
        for (String balance : List.of("500", "1000")) {
            assertThat(run(directory, java, "-cp", classPath, "Ledger.java")).isEqualTo(balance + "\n");
        }
    }

    private static String run(Path directory, String... command) throws Exception {
        Path out = directory.resolve("out");
        Path err = directory.resolve("err");
        Process process = new ProcessBuilder(command).directory(directory.toFile()).redirectOutput(out.toFile())
                .redirectError(err.toFile()).start();
        try {
            assertThat(process.waitFor(Duration.ofMinutes(2))).as("the program ends by itself").isTrue();
            assertThat(process.exitValue()).as(Files.readString(err)).isZero();
            return Files.readString(out);
        } finally {
            process.destroyForcibly();
        }
    }
}
