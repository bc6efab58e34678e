package io.synod.system.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What the script {@code synod} builds, and how it starts Java: in a checkout made up here, whose Java and Maven only
 * note how they were called.
 */
class LauncherScriptTests {

    private static final String LIB = "my synod/deploy/distribution/target/programs/lib/";
    /** Notes its command line and what its streams are. */
    private static final String JAVA = """
            #!/bin/bash
            echo "LC_ALL=${LC_ALL:-} $*" >> "$NOTES/java"
            if [[ "$*" == *SynodCommand* && "$*" != *--help* ]]; then
              streams="$(for fd in 0 1 2; do readlink "/proc/$$/fd/$fd"; done)"
              echo "$streams" > "$NOTES/streams"
              { read -r line; } 2> /dev/null && echo "read $line" || echo "nothing to read"
            fi
            """;
    /** Writes a module's jar, and then the programs. Where a file says so it stops in the middle of the jar. */
    private static final String MAVEN = """
            #!/bin/bash
            echo "$*" >> "$NOTES/maven"
            mkdir -p learner-service/target deploy/distribution/target/programs/lib
            jar=learner-service/target/synod-learner-service-1-exec.jar
            printf 'half' > "$jar"
            if [[ -f "$NOTES/stop" ]]; then touch "$NOTES/stopped"; exec sleep 60; fi
            printf 'PK\\005\\006%018d' 0 >> "$jar"
            touch deploy/distribution/target/programs/lib/synod-cli.jar
            """;

    @TempDir
    private Path temporary;

    private record Result(int exit, String out, String err) {}

    @BeforeEach
    void makeCheckout() throws IOException {
        Path root = Files.createDirectories(temporary.resolve("my synod"));
        Files.copy(Path.of("../..", "synod"), root.resolve("synod"));
        String help = "deploy/distribution/help.txt";
        Files.createDirectories(root.resolve(help).getParent());
        Files.copy(Path.of("../..", help), root.resolve(help));
        write(root.resolve("pom.xml"), "", false);
        for (String module : List.of("common", "server/node", "learner-service")) {
            Files.createDirectories(root.resolve(module).resolve("src/main"));
            write(root.resolve(module).resolve("pom.xml"), "", false);
        }
        write(temporary.resolve("jdk/bin/java"), JAVA, true);
        write(temporary.resolve("jdk/bin/javac"), "", true);
        write(temporary.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n", false);
        write(temporary.resolve("bin/mvn"), MAVEN, true);
        Files.createDirectory(temporary.resolve("notes"));
    }

    private static void write(Path file, String text, boolean executable) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        assertThat(file.toFile().setExecutable(executable)).isTrue();
        // Older than anything that is built from it.
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(60)));
    }

    private String notes(String name) throws IOException {
        Path file = temporary.resolve("notes").resolve(name);
        return Files.exists(file) ? Files.readString(file) : "";
    }

    private ProcessBuilder shell(String line) {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", line).directory(temporary.toFile())
                .redirectInput(Redirect.from(Path.of("/dev/null").toFile()))
                .redirectOutput(temporary.resolve("out").toFile()).redirectError(temporary.resolve("err").toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("SYNOD_") || name.startsWith("LC_"));
        builder.environment().put("JAVA_HOME", temporary.resolve("jdk").toString());
        builder.environment().put("NOTES", temporary.resolve("notes").toString());
        builder.environment().put("XDG_CACHE_HOME", temporary.resolve("cache").toString());
        builder.environment().put("PATH", temporary.resolve("bin") + ":/usr/bin:/bin");
        return builder;
    }

    private Result run(String line) throws Exception {
        Process process = shell(line).start();
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).as(line).isTrue();
        return new Result(process.exitValue(), Files.readString(temporary.resolve("out")),
                Files.readString(temporary.resolve("err")));
    }

    /** Runs a line of shell that must end well. */
    private Result ok(String line) throws Exception {
        Result result = run(line);
        assertThat(result.exit()).as("%s; err: %s", line, result.err()).isZero();
        return result;
    }

    @Test
    void helpNeedsNeitherABuildNorJava() throws Exception {
        for (String command : List.of("--help", "help", "up --help", "help up", "simulate -h", "submit x --help")) {
            Result help = run("JAVA_HOME= 'my synod/synod' " + command);
            assertThat(help.exit()).as(command).isZero();
            assertThat(help.out()).as(command).startsWith("Usage: synod").contains("Exit status:").doesNotContain("`");
        }
        assertThat(run("'my synod/synod' up --help").out()).startsWith("Usage: synod up ").contains("--port-offset");
        assertThat(notes("java") + notes("maven")).isEmpty();
    }

    @Test
    void theCheckoutIsFoundWhateverTheShellSearches() throws Exception {
        ok("CDPATH=. 'my synod/synod' --help");
        ok("ln -s 'my synod/synod' link && CDPATH=.:/ ./link --help");
    }

    @Test
    void theBuildForAStartIsTheQuickOneOfTheProgramsAlone() throws Exception {
        ok("'my synod/synod' up");

        assertThat(notes("maven"))
                .isEqualTo("-o -B -Pquick -Dsynod.phase.archive=none package -pl deploy/distribution -am\n");
        assertThat(notes("java").lines().toList().getLast())
                .endsWith("-cp " + temporary.resolve(LIB + "synod-cli.jar") + " io.synod.cli.SynodCommand up");
    }

    @ParameterizedTest
    @CsvSource({"pom.xml, 2", "common/pom.xml, 2", "server/node/src/main/java/New.java, 2",
            "server/new/src/main/resources/new.yml, 2", "server/node/src/test/java/NewTests.java, 1", "README.md, 1"})
    void onlyAChangedPomOrMainSourceIsBuilt(String changed, int builds) throws Exception {
        ok("'my synod/synod' up");
        Path file = temporary.resolve("my synod").resolve(changed);
        write(file, "", false);
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().plusSeconds(5)));
        ok("'my synod/synod' up");
        assertThat(notes("maven").lines()).hasSize(builds);
    }

    @Test
    void onlyWhatStartsAClusterBuilds() throws Exception {
        Result early = run("'my synod/synod' status");
        assertThat(early.exit()).isEqualTo(1);
        assertThat(early.err()).contains("the programs are not built", "./synod up");
        assertThat(notes("maven")).isEmpty();
        ok("'my synod/synod' up");
        assertThat(notes("maven").lines()).hasSize(1);

        Files.writeString(temporary.resolve("my synod/common/src/main/New.java"), "");
        Path source = temporary.resolve("my synod/common/src/main/New.java");
        Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(5)));
        ok("'my synod/synod' status");
        Result bench = run("'my synod/synod' bench");
        assertThat(bench.exit()).isZero();
        assertThat(bench.err()).contains("the programs are older than their sources");
        assertThat(notes("maven").lines()).hasSize(1);
        ok("SYNOD_BUILD=auto 'my synod/synod' status");
        ok("'my synod/synod' start acceptor 1");
        ok("SYNOD_BUILD=skip 'my synod/synod' start acceptor 1");
        assertThat(notes("maven").lines()).hasSize(3);
    }

    @Test
    void aBuildThatWasInterruptedIsDoneAgainAndHoldsUpNothingElse() throws Exception {
        ok("'my synod/synod' up");
        Path stop = Files.createFile(temporary.resolve("notes/stop"));
        Process killed = shell("SYNOD_BUILD=always exec 'my synod/synod' up").start();
        Await.until("the build is under way", Duration.ofSeconds(30),
                () -> Files.exists(temporary.resolve("notes/stopped")));
        ok("'my synod/synod' status");
        List<ProcessHandle> builders = killed.descendants().toList();
        killed.destroyForcibly().waitFor();
        builders.forEach(ProcessHandle::destroyForcibly);
        Files.delete(stop);

        ok("'my synod/synod' status");
        assertThat(notes("maven").lines()).hasSize(2);
        Result again = run("'my synod/synod' up");
        assertThat(again.exit()).isZero();
        assertThat(again.err()).contains("the last build was interrupted");
        assertThat(notes("maven").lines()).hasSize(3);
        assertThat(run("'my synod/synod' up").err()).isEmpty();
    }

    /** As earlier versions of the script left it, or somebody's own build. */
    @Test
    void aJarThatIsCutOffIsBuiltAgain() throws Exception {
        ok("'my synod/synod' up");
        Path jar = temporary.resolve("my synod/learner-service/target/synod-learner-service-1-exec.jar");
        Files.writeString(jar, "half", StandardCharsets.US_ASCII, StandardOpenOption.TRUNCATE_EXISTING);
        ok("'my synod/synod' torture");
        assertThat(notes("maven").lines()).hasSize(1);
        ok("'my synod/synod' up");
        assertThat(notes("maven").lines()).hasSize(2);
        assertThat(Files.readString(jar)).startsWith("halfPK");
    }

    @Test
    void aClosedStreamIsNoFileThatIsOpenedLater() throws Exception {
        ok("'my synod/synod' up");
        assertThat(run("echo line | 'my synod/synod' submit").out()).isEqualTo("read line\n");
        assertThat(run("'my synod/synod' submit <&-").out()).isEqualTo("nothing to read\n");
        assertThat(notes("streams").lines().toList().getFirst()).isEqualTo("/dev/null");
        ok("'my synod/synod' submit >&- 2>&-");
        assertThat(notes("streams").lines()).containsOnly("/dev/null");
    }

    @Test
    void javaReadsNamesAndValuesInALocaleThatHasThem() throws Exception {
        ok("'my synod/synod' up");
        ok("LC_ALL=C 'my synod/synod' submit $'Zo\\xc3\\xab'");
        assertThat(notes("java").lines().toList().getLast()).startsWith("LC_ALL=C.UTF-8 ").endsWith("submit Zoë");
        ok("LC_ALL=C.utf8 'my synod/synod' submit $'Zo\\xc3\\xab'");
        assertThat(notes("java").lines().toList().getLast()).startsWith("LC_ALL=C.utf8 ");
    }

    @Test
    void anUnpackedArchiveRunsWhatItHasAndNeverBuilds() throws Exception {
        Path unpacked = Files.createDirectories(temporary.resolve("un packed"));
        Files.createDirectories(unpacked.resolve("bin"));
        Files.copy(Path.of("../..", "synod"), unpacked.resolve("bin/synod"));
        Result empty = run("'un packed/bin/synod' up");
        assertThat(empty.exit()).isEqualTo(1);
        assertThat(empty.err()).contains("has neither the sources nor the programs");

        write(unpacked.resolve("lib/synod-cli.jar"), "", false);
        ok("ln -s 'un packed/bin/synod' link && SYNOD_BUILD=always ./link up");
        assertThat(notes("maven")).isEmpty();
        assertThat(notes("java").lines().toList().getLast()).contains(
                "-Dsynod.root=" + unpacked, "-Dsynod.cache=" + temporary.resolve("cache/synod"),
                "-cp " + unpacked.resolve("lib/synod-cli.jar") + " io.synod.cli.SynodCommand up");

        write(unpacked.resolve("runtime/bin/java"), "#!/bin/bash\necho \"own $*\"\n", true);
        String own = ok("'un packed/bin/synod' run learner-1 --server.port=1").out();
        assertThat(own).startsWith("own @" + unpacked.resolve("lib/service.options")).endsWith(
                " -jar " + unpacked.resolve("lib/synod-learner.jar")
                        + " --paxos.id=1 --spring.config.additional-location="
                        + "optional:file:" + unpacked.resolve("conf/cluster.yml") + ",optional:file:"
                        + unpacked.resolve("conf/learner.yml") + ",optional:file:"
                        + unpacked.resolve("conf/learner-1.yml") + " --server.port=1\n");
        assertThat(own.contains(" -XX:+UseTransparentHugePages "))
                .isEqualTo(Files.exists(Path.of("/sys/kernel/mm/transparent_hugepage/enabled")));
        assertThat(ok("'un packed/bin/synod' run learner 1 --server.port=1").out()).isEqualTo(own);
    }

    @Test
    void aServiceRunsWithTheCacheOfClassesUnlessItsOperatorNamesAnother() throws Exception {
        ok("'my synod/synod' up");
        write(temporary.resolve("jdk/bin/java"), """
                #!/bin/bash
                if [[ "$*" == *'CachedProgram replica' ]]; then printf '%s\\n' '-XX:AOTCache=a b' -cp lib Main; exit; fi
                printf '<%s>' "$@"
                """, true);

        assertThat(ok("'my synod/synod' run replica-2").out())
                .endsWith("<-XX:AOTCache=a b><-cp><lib><Main><--paxos.id=2>");
        assertThat(ok("SYNOD_JAVA_OPTS=-Xshare:off 'my synod/synod' run replica-2").out())
                .contains("<-Xshare:off><-jar>").doesNotContain("AOTCache");
    }

    @Test
    void aServiceThatIsNoneIsNotRun() throws Exception {
        for (String name : List.of("", "acceptor", "acceptor-x", "acceptor-service-1", "leader-0")) {
            Result refused = run("'my synod/synod' run " + name);
            assertThat(refused.exit()).as(name).isEqualTo(2);
            assertThat(refused.err()).as(name).contains("is no service");
        }
    }
}
