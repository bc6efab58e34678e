package io.synod.cli.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

/** Until it is closed, the learner's program counts as installed, and gives the same answer about every copy. */
final class StubReader implements AutoCloseable {

    private static final String ROOT = "synod.root";

    StubReader(Path root, String says, int status) throws IOException {
        Path launch = root.resolve("learner-service/target/launch");
        Files.createDirectories(launch.resolve("lib"));
        Path source = Files.writeString(root.resolve("CopyCheck.java"), """
                package io.synod.learner.storage;

                public class CopyCheck {
                    public static void main(String[] args) {
                        System.out.println("%s");
                        System.exit(%d);
                    }
                }
                """.formatted(says, status));
        String classes = root.resolve("classes").toString();
        run("javac", "-proc:none", "-d", classes, source.toString());
        run("jar", "--create", "--file", launch.resolve("app.jar").toString(), "-C", classes, ".");
        System.setProperty(ROOT, root.toString());
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments)).isZero();
    }

    @Override
    public void close() {
        System.clearProperty(ROOT);
    }
}
