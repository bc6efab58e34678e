package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Command;
import io.synod.Query;
import io.synod.Replicated;
import io.synod.Synod;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
@Timeout(300)
class HalfHeapObjectTests {

    private static final int HEAP_MEGABYTES = 256;

    record Document(long id, String text) {}

    interface Documents {
        @Command
        void fill(int count, int length);

        @Query
        String describe();
    }

    static final class InMemory implements Documents {
        private final Map<String, Document> documents = new HashMap<>();
        private transient boolean hasRunCommand;

        @Override
        public void fill(int count, int length) {
            hasRunCommand = true;
            for (int id = 0; id < count; id++) {
                documents.put("document " + id, new Document(id, "x".repeat(length)));
            }
        }

        @Override
        public String describe() {
            return documents.size() + " documents" + (hasRunCommand ? "" : " from a snapshot");
        }
    }

    /** Fills the object unless the count is 0, and has a snapshot stored. */
    static final class Application {

        private Application() {}

        public static void main(String[] arguments) {
            try (Synod synod = EmbeddedSynod.open(Path.of(arguments[0]))) {
                Replicated<Documents> documents = synod.replicate("documents", Documents.class, new InMemory());
                int count = Integer.parseInt(arguments[1]);
                if (count > 0) {
                    documents.call().fill(count, Integer.parseInt(arguments[2]));
                }
                var _ = documents.snapshot();
                System.gc();
                long used = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
                System.out.println(documents.read().describe() + ", half of the heap: "
                        + (used >> 20 >= HEAP_MEGABYTES / 2) + ", warnings " + synod.copyWarnings());
            }
        }
    }

    @TempDir
    private Path directory;

    private String run(int count, int length) throws Exception {
        Path output = directory.resolve("output");
        Process application = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + HEAP_MEGABYTES + "m", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError",
                "--enable-native-access=ALL-UNNAMED", "-cp", System.getProperty("java.class.path"),
                Application.class.getName(), directory.resolve("data").toString(), "" + count, "" + length)
                .redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            application.waitFor();
        } finally {
            application.destroyForcibly();
        }
        return Files.readString(output);
    }

    @ParameterizedTest
    @CsvSource({"700000, 32", "1350, 100000"})
    void anObjectThatTakesHalfOfTheHeapIsStoredAndLoaded(int count, int length) throws Exception {
        assertThat(run(count, length)).contains(count + " documents, half of the heap: true, warnings []");
        assertThat(run(0, 0)).contains(count + " documents from a snapshot, half of the heap: true, warnings []");
    }
}
