package io.synod.system.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Tags;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs applications that are modules, and that require only the starter or only {@code synod.testing}. */
@Tag(Tags.LIBRARY)
class ModulePathIT {

    /** Matches the jars that Maven gives such applications, among those of this test's class path. */
    private static final Pattern LIBRARIES = Pattern.compile(".*/(synod-(common|cluster|storage|node|client|embedded"
            + "|testing|spring-boot-starter)|spring-(aop|beans|boot|boot-autoconfigure|context|core|expression)"
            + "|commons-logging|micrometer-(commons|observation)|rocksdbjni|jackson-annotations|testcontainers"
            + "|docker-java-api)-[0-9][^/]*|.*/jackson-(core|databind)-3[^/]*");

    @TempDir
    private Path directory;

    @Test
    void theStarterBringsTheLibraryAndSpringAndFindsTheEmbeddedModule() throws Exception {
        assertThat(run("synod.spring.boot.starter", """
                @org.springframework.boot.autoconfigure.SpringBootApplication
                public class Main {
                    public static void main(String[] args) {
                        try (var context = org.springframework.boot.SpringApplication.run(Main.class,
                                "--synod.embedded.in-memory=true")) {
                            Logs.appendAndRead(context.getBean(io.synod.Synod.class));
                        }
                    }
                }
                """)).contains("read [one]");
    }

    @Test
    void theModuleForTestsBringsTheLibraryAndItsNodes() throws Exception {
        assertThat(run("synod.testing", """
                public class Main {
                    public static void main(String[] args) {
                        try (var cluster = io.synod.testing.TestCluster.start(1)) {
                            Logs.appendAndRead(cluster.synod());
                        }
                    }
                }
                """)).contains("read [one]");
    }

    private String run(String required, String main) throws Exception {
        Path descriptor = Files.writeString(directory.resolve("module-info.java"),
                "open module app { requires " + required + "; }");
        Path source = Files.writeString(directory.resolve("Main.java"), "package app;" + main + """
                class Logs {
                    static void appendAndRead(io.synod.Synod synod) {
                        var log = synod.log(io.synod.Codec.TEXT);
                        log.append(io.synod.Append.of("one").to("orders")).join();
                        System.out.println("read " + log.stream("orders").read().values());
                    }
                }
                """);
        String libraries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(LIBRARIES.asMatchPredicate()).collect(Collectors.joining(File.pathSeparator));
        String classes = directory.resolve("classes").toString();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, "--release", "21", "-proc:none",
                "--module-path", libraries, "-d", classes, descriptor.toString(), source.toString());
        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();

        try (Program program = new Program(directory, List.of(Program.java21(getClass()), "-XX:TieredStopAtLevel=1",
                "--module-path", classes + File.pathSeparator + libraries, "--module", "app/app.Main"))) {
            return program.end(0);
        }
    }
}
