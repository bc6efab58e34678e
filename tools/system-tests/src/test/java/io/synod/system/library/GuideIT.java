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

/** The programs of the guide and the README, compiled and run by a real Java 21 as those pages say. */
@Tag(Tags.LIBRARY)
class GuideIT {

    private static final String README = "README.md";
    private static final String GUIDE = "docs/start/guide.md";

    /** Returns the source of the class {@code Ledger}, changed as the guide says for a log without a server. */
    static String program() throws IOException {
        return "import io.synod.embedded.EmbeddedSynod;\nimport java.nio.file.Path;\n" + source(GUIDE, "Ledger")
                .replace(inGuide("(Synod\\.connect\\S*);"), inGuide("```java\\n(EmbeddedSynod\\.open.*?)\\n"));
    }

    private static String source(String page, String name) throws IOException {
        return in(page, "```java\\n([^`]*public class " + name + " .*?)```");
    }

    private static String inGuide(String pattern) throws IOException {
        return in(GUIDE, pattern);
    }

    private static String in(String page, String pattern) throws IOException {
        Matcher found = Pattern.compile(pattern, Pattern.DOTALL).matcher(Files.readString(Synod.root().resolve(page)));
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
    void theFirstPathWorksAsTyped(@TempDir Path directory) throws Exception {
        Path java = Path.of(Program.java21(GuideIT.class));
        for (String name : List.of("synod", "deploy")) {
            Files.createSymbolicLink(directory.resolve(name), Synod.root().resolve(name));
        }
        Files.writeString(directory.resolve("Wallet.java"), source(README, "Wallet"));
        Files.writeString(directory.resolve("Statement.java"), source(GUIDE, "Statement"));
        String terminal = "PATH='" + java.getParent() + "':$PATH\n" + in(README, "(export SYNOD_URL.*?\\n)")
                + in(README, "(export CLASSPATH.*?\\n)");

        try (ProcessCluster _ = ProcessCluster.up(directory)) {
            String printed = run(directory, "sh", "-ec", terminal + in(README, "(java Wallet.*?)```"));
            assertThat(printed.lines()).map(line -> line.replaceFirst("^\\d+:\\d+\t", "")).containsExactly(
                    in(README, "# (refused.*?)\\n"), in(README, "# (paid.*?)\\n"), "+500", "+500", "-700");

            assertThat(run(directory, "sh", "-ec", terminal + "./synod tail 2>&1")).doesNotContain("SYNOD_URL");
            try (Program statement =
                    new Program(directory, List.of("sh", "-ec", terminal + "exec java Statement.java"))) {
                assertThat(statement.awaitLine("wallet-ann -")).isEqualTo("700");
                run(directory, "sh", "-ec", inGuide("(\\./synod submit --stream.*?)\\n"));
                assertThat(statement.awaitLine("wallet-bob ")).isEqualTo("+200");
            }
        }
    }

    /** The jars of this build take the place of the dependency, because a test installs nothing. */
    @Test
    void itsPomAndCommandWorkOnWhicheverJavaMavenRuns(@TempDir Path directory) throws Exception {
        StringBuilder dependencies = new StringBuilder();
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(Program.libraries(),
                "{synod-client,synod-cluster,synod-common,jspecify}-*.jar")) {
            jars.forEach(jar -> dependencies.append("""
                    <dependency><groupId>built</groupId><artifactId>%s</artifactId><version>1</version>
                    <scope>system</scope><systemPath>%s</systemPath></dependency>
                    """.formatted(jar.getFileName(), jar)));
        }
        Files.writeString(directory.resolve("pom.xml"),
                inGuide("```xml\\n(.*?)```").replace(inGuide("(<dependency>.*?</dependency>)"), dependencies));
        Path sources = Files.createDirectories(directory.resolve("src/main/java"));
        Files.writeString(sources.resolve("Wallet.java"), source(README, "Wallet"));
        Files.writeString(sources.resolve("Ledger.java"), source(GUIDE, "Ledger"));
        String command = inGuide("(mvn -q compile.*?)\\n") + " -Dexec.classpathScope=compile";

        String script = inGuide("(export SYNOD_URL.*?\\n)") + "exec " + command;
        try (ProcessCluster _ = ProcessCluster.up(directory)) {
            assertThat(run(directory, "sh", "-ec", script)).contains("refused {wallet-ann=500}");
            for (String balance : List.of("500", "1000")) {
                assertThat(run(directory, "sh", "-ec", script.replace("Wallet", "Ledger"))).contains(balance);
            }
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
