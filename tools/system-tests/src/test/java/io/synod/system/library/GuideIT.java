package io.synod.system.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The programs of the guide and the README, compiled and run by a real Java 21 with what one dependency brings. */
@Tag(Tags.LIBRARY)
class GuideIT {

    /** Returns the source of the class {@code Ledger}, changed as the guide says for a log without a server. */
    static String program() throws IOException {
        return "import io.synod.embedded.EmbeddedSynod;\nimport java.nio.file.Path;\n" + programByUrl()
                .replace(inGuide("(Synod\\.connect.*?);"), inGuide("```java\\n(EmbeddedSynod\\.open.*?)\\n"));
    }

    private static String programByUrl() throws IOException {
        return inGuide("```java\\n(.*?)```");
    }

    private static String inGuide(String pattern) throws IOException {
        Matcher found = Pattern.compile(pattern, Pattern.DOTALL)
                .matcher(Files.readString(Synod.root().resolve("docs/start/guide.md")));
        assertThat(found.find()).as(pattern).isTrue();
        return found.group(1);
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void itCountsOnFromRunToRun(@TempDir Path directory) throws Exception {
        String java = Program.java21(GuideIT.class);
        Files.writeString(directory.resolve("Ledger.java"), program());
        String classPath = Program.libraries() + "/*";

        assertThat(run(directory, java, "--version")).containsPattern("^\\w+ 21\\b");
        for (String balance : List.of("500", "1000")) {
            assertThat(run(directory, java, "-cp", classPath, "Ledger.java")).isEqualTo(balance + "\n");
        }
    }

    @Test
    void itsAggregateDecidesOnTheEventsOfEarlierRuns(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("Ledger.java"), program().replaceFirst("System.out.println.*",
                Matcher.quoteReplacement(inGuide("(var wallets.*?)```"))));
        for (String cents : List.of("500\n", "200\n")) {
            assertThat(run(directory, Program.java21(GuideIT.class), "-cp", Program.libraries() + "/*", "Ledger.java"))
                    .isEqualTo(cents);
        }
    }

    @Test
    void theExamplesOfTheReadmeRun(@TempDir Path directory) throws Exception {
        List<String> examples = Pattern.compile("```java\\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Synod.root().resolve("README.md"))).results().map(block -> block.group(1))
                .toList();
        assertThat(examples).hasSize(2);
        String[] object = examples.getFirst().split("\n\n", 2);
        Files.writeString(directory.resolve("Readme.java"), """
                import io.synod.*;
                import io.synod.embedded.EmbeddedSynod;
                import java.nio.file.Path;
                import java.util.TreeMap;

                public class Readme {
                    %s
                    %s
                    public static void main(String[] args) {
                        {
                            %s
                            System.out.println(accounts.read().balance("ann"));
                            synod.close();
                        }
                        for (int run = 0; run < 2; run++) {
                            %s
                        }
                    }
                }
                """.formatted(object[0], inGuide("(static class InMemoryAccounts.*?\\n    }\\n)"), object[1],
                examples.getLast()));

        assertThat(run(directory, Program.java21(GuideIT.class), "-cp", Program.libraries() + "/*", "Readme.java"))
                .isEqualTo("500\n[booked by ann]\n[booked by ann]\n");
    }

    /** The jars of this build take the place of the dependency, because a test installs nothing. */
    @Test
    void itsPomAndCommandWorkOnWhicheverJavaMavenRuns(@TempDir Path directory) throws Exception {
        StringBuilder dependencies = new StringBuilder();
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(Program.libraries(),
                "{synod-client,synod-common,jspecify}-*.jar")) {
            jars.forEach(jar -> dependencies.append("""
                    <dependency><groupId>built</groupId><artifactId>%s</artifactId><version>1</version>
                    <scope>system</scope><systemPath>%s</systemPath></dependency>
                    """.formatted(jar.getFileName(), jar)));
        }
        Files.writeString(directory.resolve("pom.xml"),
                inGuide("```xml\\n(.*?)```").replace(inGuide("(<dependency>.*?</dependency>)"), dependencies));
        Files.writeString(Files.createDirectories(directory.resolve("src/main/java")).resolve("Ledger.java"),
                programByUrl());
        String command = inGuide("(mvn -q compile.*?)\\n") + " -Dexec.classpathScope=compile";

        String script = inGuide("(export SYNOD_URL.*?\\n)") + "exec " + command;
        try (ProcessCluster _ = ProcessCluster.up(directory)) {
            assertThat(run(directory, "sh", "-ec", script)).contains("500");
            assertThat(run(directory, "sh", "-ec", script)).contains("1000");
        }
    }

    private static String run(Path directory, String... command) throws Exception {
        Path out = directory.resolve("out");
        Path err = directory.resolve("err");
        Process process = new ProcessBuilder(command).directory(directory.toFile()).redirectOutput(out.toFile())
                .redirectError(err.toFile()).start();
        try {
            assertThat(process.waitFor(Duration.ofMinutes(2))).as("the program ends by itself").isTrue();
            assertThat(process.exitValue()).as(Files.readString(out) + Files.readString(err)).isZero();
            return Files.readString(out);
        } finally {
            process.destroyForcibly();
        }
    }
}
