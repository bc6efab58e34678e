package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.Position;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.Tracing;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Appends whose futures nobody awaits, when their connection or their process ends. */
@Timeout(120)
@SuppressWarnings("FutureReturnValueIgnored") // such applications are the subject
class LastAppendsTests {

    private static final List<String> VALUES = IntStream.range(0, 500).mapToObj(String::valueOf).toList();

    @TempDir
    private Path directory;

    enum Ending {
        CLOSE,
        CLOSE_INTERRUPTED,
        CLOSE_IN_CALLBACK,
        MAIN_RETURNS,
        EXIT,
        EXIT_IN_CALLBACK,
        SIGTERM,
        OWN_HOOK;

        void appendAndEnd(Synod synod) throws Exception {
            Log<String> log = synod.log(Codec.TEXT);
            Runnable append = () -> VALUES.forEach(log::append);
            Runnable appendAndClose = () -> {
                try (synod) {
                    append.run();
                }
            };
            switch (this) {
                case CLOSE -> appendAndClose.run();
                case CLOSE_INTERRUPTED -> {
                    Thread.currentThread().interrupt();
                    appendAndClose.run();
                    assertThat(Thread.interrupted()).isTrue();
                }
                case CLOSE_IN_CALLBACK -> inCallback(log, appendAndClose);
                case MAIN_RETURNS -> append.run();
                case EXIT -> {
                    append.run();
                    Runtime.getRuntime().exit(0);
                }
                case EXIT_IN_CALLBACK -> inCallback(log, () -> {
                    append.run();
                    Runtime.getRuntime().exit(0);
                });
                case SIGTERM -> {
                    Process killer = new ProcessBuilder("sh", "-c", "read line; kill $PPID").start();
                    append.run();
                    killer.getOutputStream().close();
                    Thread.currentThread().join();
                }
                case OWN_HOOK -> Runtime.getRuntime().addShutdownHook(new Thread(appendAndClose));
            }
        }
    }

    static final class Application {

        private Application() {}

        public static void main(String[] arguments) throws Exception {
            String where = arguments[1];
            Ending.valueOf(arguments[0])
                    .appendAndEnd(where.startsWith("synod:") ? Synod.connect(where) : nodeIn(Path.of(where)));
        }
    }

    private static Synod nodeIn(Path folder) {
        return EmbeddedSynod.single().directory(folder).start();
    }

    /** Appends empty values until one is slow enough that its callback runs on a thread of the library. */
    private static void inCallback(Log<String> log, Runnable action) {
        Thread caller = Thread.currentThread();
        AtomicBoolean hasRun = new AtomicBoolean();
        while (!hasRun.get()) {
            log.append("").thenRun(() -> {
                if (!Thread.currentThread().equals(caller)) {
                    hasRun.set(true);
                    action.run();
                }
            }).join();
        }
    }

    private static void requireAllValues(Synod synod) {
        assertThat(synod.log(Codec.TEXT).stream().read().values()).filteredOn(value -> !value.isEmpty())
                .hasSameSizeAs(VALUES).isEqualTo(VALUES);
    }

    private String outputOf(Ending ending, String where) throws Exception {
        Path output = directory.resolve("output");
        Process application = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "-cp",
                System.getProperty("java.class.path"), Application.class.getName(), ending.name(), where)
                .redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try (AutoCloseable _ = application::destroyForcibly) {
            assertThat(application.waitFor()).as("exit status").isEqualTo(ending == Ending.SIGTERM ? 143 : 0);
        }
        return Files.readString(output);
    }

    @ParameterizedTest
    @EnumSource(names = "CLOSE.*", mode = EnumSource.Mode.MATCH_ALL)
    void closingStoresThem(Ending ending) throws Exception {
        ending.appendAndEnd(nodeIn(directory));

        try (Synod again = nodeIn(directory)) {
            requireAllValues(again);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = {"MAIN_RETURNS", "EXIT", "SIGTERM", "OWN_HOOK", "CLOSE_IN_CALLBACK"})
    void theEndOfAConnectedProcessStoresThem(Ending ending) throws Exception {
        try (Members members = new Members(directory, 1)) {
            members.startAll(member -> member);

            assertThat(outputOf(ending, "synod://127.0.0.1:" + members.httpPort(0))).doesNotContain("missing");
            requireAllValues(members.synod(0));
        }
    }

    @Tag("long")
    @Test
    void theEndOfAProcessWithAnEmbeddedNodeStoresThem() throws Exception {
        assertThat(outputOf(Ending.MAIN_RETURNS, directory.resolve("node").toString())).doesNotContain("missing");

        try (Synod again = nodeIn(directory.resolve("node"))) {
            requireAllValues(again);
        }
    }

    /** A callback's values are sent when it returns, which this one never does. */
    @Tag("long")
    @Test
    void aProcessThatCannotStoreThemEndsAndSaysSo() throws Exception {
        assertThat(outputOf(Ending.EXIT_IN_CALLBACK, directory.resolve("node").toString()))
                .contains("synod: the process ends, but the last appends have no outcome");
    }

    @Test
    void flushCompletesTheFuturesAndReportsAFailureOnce() {
        try (Synod synod = EmbeddedSynod.single().inMemory().start()) {
            Log<String> log = synod.log(Codec.TEXT);
            List<CompletableFuture<Position>> futures =
                    VALUES.stream().map(value -> log.append(Append.of(value).and(value))).toList();
            log.flush();
            assertThat(futures).allMatch(CompletableFuture::isDone);

            log.append("x".repeat(2 << 20));
            assertThatThrownBy(log::flush).isInstanceOf(SynodException.class).hasMessageContaining("largest size");
            log.flush();
            inCallback(log, () -> assertThatThrownBy(log::flush).isInstanceOf(IllegalStateException.class));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closingThrowsOnceForTheFailuresThatNobodyHasSeen(boolean isTraced) {
        Synod synod = EmbeddedSynod.single().inMemory().start();
        if (isTraced) {
            synod.traceWith(_ -> new Tracing.Span(Map.of(), _ -> {}));
        }
        Log<String> log = synod.log(Codec.TEXT);
        Append<String> large = Append.of("x".repeat(2 << 20)).to("large");
        assertThatThrownBy(log.append(large)::join).hasMessageContaining("largest size");
        log.append(large);

        assertThatThrownBy(synod::close).isInstanceOf(SynodException.class)
                .hasMessageContainingAll("1 of its appends", "largest size");
        synod.close();
    }

    @Test
    void anArrayMayBeFilledAgainWhileItsAppendIsUnderWay() {
        try (Synod synod = EmbeddedSynod.single().inMemory().start()) {
            Log<byte[]> log = synod.log(Codec.BYTES);
            for (String value : VALUES) {
                byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
                log.append(bytes);
                Arrays.fill(bytes, (byte) '?');
            }
            log.flush();
            requireAllValues(synod);
        }
    }
}
