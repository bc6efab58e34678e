package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Codec;
import io.synod.Log;
import io.synod.LogReader;
import io.synod.Replicated;
import io.synod.Synod;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Timeout(300)
class SmallHeapTests {

    /** Fills half of its heap, and then writes and reads twice the heap's size through its member. */
    static final class Application {

        private static final int VALUE_BYTES = 64 << 10;
        private static final int VALUES = 4_000;

        private Application() {}

        public static void main(String[] arguments) throws Exception {
            List<byte[]> own = IntStream.range(0, 2_048).mapToObj(_ -> new byte[VALUE_BYTES]).toList();
            try (Synod synod =
                    withRareTrims(EmbeddedSynod.member(0, arguments[0])).directory(Path.of(arguments[1])).start()) {
                Replicated<Counter> counter = Counter.at(synod);
                counter.call().add(0);
                Log<byte[]> log = synod.log(Codec.BYTES);
                CompletableFuture<Void> commands = CompletableFuture.runAsync(
                        () -> awaitAll(() -> counter.async(it -> it.addLength(new byte[VALUE_BYTES]))),
                        Thread.ofPlatform()::start);
                awaitAll(() -> log.append(new byte[VALUE_BYTES]));
                commands.join();
                try (LogReader<byte[]> reader = log.followAll()) {
                    for (int i = 0; i < VALUES; i++) {
                        Objects.requireNonNull(reader.poll(Duration.ofSeconds(60)));
                    }
                }
                System.out.println("sum " + counter.read().sum() / VALUE_BYTES + ", own " + own.size());
            }
        }

        private static void awaitAll(Supplier<CompletableFuture<?>> call) {
            IntStream.range(0, VALUES).mapToObj(_ -> call.get()).toList().forEach(CompletableFuture::join);
        }
    }

    /**
     * On a busy machine the application falls tens of megabytes behind the log. With the usual trims the outcomes of
     * its values would then be unknown, whatever its heap is.
     */
    private static EmbeddedSynod.Builder withRareTrims(EmbeddedSynod.Builder member) {
        return member.property("paxos.learner.trim-every-bytes", "400MB");
    }

    /** With so little direct memory, the member keeps most of its newest instances on the heap too. */
    @Test
    void aMemberRunsUnderLoadInTheHalfOfASmallHeapThatItsApplicationLeaves(@TempDir Path directory) throws Exception {
        try (Members members = new Members(directory, 3)) {
            members.start(1, SmallHeapTests::withRareTrims);
            members.start(2, SmallHeapTests::withRareTrims);
            Path output = directory.resolve("output");
            Process application = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx256m", "-XX:MaxDirectMemorySize=32m", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError",
                    "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "-cp",
                    System.getProperty("java.class.path"), Application.class.getName(), members.addresses(),
                    members.directory(0).toString()).redirectErrorStream(true).redirectOutput(output.toFile()).start();
            try {
                application.waitFor();
            } finally {
                application.destroyForcibly();
            }
            assertThat(Files.readString(output)).contains("sum 4000, own 2048");
        }
    }
}
