package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.Codec;
import io.synod.Log;
import io.synod.LogGoneException;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.RefusedException;
import io.synod.Replicated;
import io.synod.Snapshots;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.file.StoreFiles;
import io.synod.protocol.seal.SealKey;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class SingleNodeTests {

    private static final Duration SOON = Duration.ofSeconds(20);

    @TempDir
    private Path directory;

    @Test
    void whatWasWrittenIsThereWhenTheDirectoryIsOpenedAgain() throws InterruptedException {
        for (long expected = 500; expected <= 1_500; expected += 500) {
            try (Synod synod = EmbeddedSynod.open(directory)) {
                assertThat(Counter.at(synod).call().add(500)).isEqualTo(expected);
                synod.log(Codec.TEXT).append("run " + expected).join();
            }
        }
        try (Synod synod = EmbeddedSynod.open(directory);
                LogReader<String> reader = synod.log(Codec.TEXT).followAll()) {
            for (String expected : List.of("run 500", "run 1000", "run 1500")) {
                assertThat(Objects.requireNonNull(reader.poll(SOON)).value()).isEqualTo(expected);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @DisabledOnOs(OS.WINDOWS)
    void otherUsersCanEnterNoDirectoryThatTheNodeHasMade(boolean madeByUser) throws IOException {
        Path data = directory.resolve("data");
        List<Path> usersOwn = madeByUser ? List.of(data, data.resolve("acceptor"), data.resolve("learner")) : List.of();
        for (Path own : usersOwn) {
            Files.setPosixFilePermissions(Files.createDirectory(own), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        try (Synod synod = EmbeddedSynod.open(data)) {
            synod.log(Codec.TEXT).append("1 Elm Street", "a-key").join();
        }

        for (Path path : StoreFiles.tree(data)) {
            if (Files.isDirectory(path) && (path.equals(data) || usersOwn.contains(path.getParent()))) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path))).as("%s", path)
                        .isEqualTo(usersOwn.contains(path) ? "rwxr-xr-x" : "rwx------");
            } else if (usersOwn.contains(path.getParent())) {
                assertThat(path).content(StandardCharsets.ISO_8859_1).doesNotContain("Elm Street");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itOpensNoSocketAndLeavesNoThread(boolean durable) throws InterruptedException {
        Leftovers leftovers = new Leftovers();
        try (Synod synod = durable ? EmbeddedSynod.open(directory) : EmbeddedSynod.inMemory();
                LogReader<byte[]> reader = synod.log(Codec.BYTES).followNew()) {
            Replicated<Counter> counter = Counter.at(synod);
            counter.call().add(1);
            assertThat(counter.read().sum()).isEqualTo(1);
            byte[] large = new byte[1 << 20];
            new Random(1).nextBytes(large);
            Position position = synod.log(Codec.BYTES).append(large, "a-key").join();
            assertThat(synod.log(Codec.BYTES).append(large, "a-key").join()).isEqualTo(position);
            assertThat(Objects.requireNonNull(reader.poll(SOON)).value()).isEqualTo(large);
            assertThat(leftovers.newSockets()).isEmpty();
            assertThat(leftovers.newThreads()).contains("paxos-loop");
        }
        assertThat(leftovers.newThreads()).isEmpty();
    }

    /** Runs an action when it is first saved, which {@link Synod#replicate} does to check the class. */
    private static final class SaveHook implements Counter, Snapshots {

        private Runnable atSave;

        SaveHook(Runnable atFirstSave) {
            atSave = atFirstSave;
        }

        @Override
        public long add(long amount) {
            return 0;
        }

        @Override
        public long sum() {
            return 0;
        }

        @Override
        public void save(OutputStream out) {
            atSave.run();
            atSave = () -> {};
        }

        @Override
        public void restore(InputStream in) {}
    }

    @Test
    void aCopyThatIsMadeWhileTheNodeClosesIsRefusedAndLeavesNoThread() {
        Leftovers leftovers = new Leftovers();
        try (Synod synod = EmbeddedSynod.inMemory()) {
            assertThatThrownBy(() -> synod.replicate("counter", Counter.class, new SaveHook(synod::close)))
                    .isInstanceOf(RefusedException.class).hasMessageContaining("closed");
        }
        assertThat(leftovers.newThreads()).isEmpty();
    }

    @Test
    void anInterruptedThreadReleasesTheDirectoryAllTheSame() {
        Leftovers leftovers = new Leftovers();
        try (Synod synod = EmbeddedSynod.open(directory)) {
            Counter.at(synod).call().add(1);
            Thread.currentThread().interrupt();
        }
        assertThat(Thread.interrupted()).isTrue();
        assertThat(leftovers.newThreads()).isEmpty();
        try (Synod synod = EmbeddedSynod.open(directory)) {
            assertThat(Counter.at(synod).read().sum()).isEqualTo(1);
        }
    }

    @Test
    void nodesInMemoryShareNothing() {
        try (Synod one = EmbeddedSynod.inMemory(); Synod other = EmbeddedSynod.inMemory()) {
            assertThat(Counter.at(one).call().add(1)).isEqualTo(1);
            assertThat(Counter.at(other).call().add(2)).isEqualTo(2);
        }
    }

    /** To close a second channel to the lock file would release the first node's lock against other processes. */
    @Test
    void aDirectoryInUseIsRefusedAndStaysLocked() throws IOException {
        Leftovers ofBoth = new Leftovers();
        try (Synod synod = EmbeddedSynod.open(directory)) {
            Leftovers leftovers = new Leftovers();
            assertThatThrownBy(() -> EmbeddedSynod.open(directory.resolve("acceptor/..")))
                    .isInstanceOf(SynodException.class).hasMessageContaining("another node of this process uses");
            // The first node starts these threads when it needs them.
            assertThat(leftovers.newThreads()).allMatch(name -> name.matches("paxos-loop-2|synod-worker.*"));
            if (Files.exists(Path.of("/proc/locks"))) {
                assertThat(Files.readString(Path.of("/proc/locks")))
                        .contains(":" + Files.getAttribute(directory.resolve("acceptor/lock"), "unix:ino") + " ");
            }
            assertThat(Counter.at(synod).call().add(1)).isEqualTo(1);
        }
        assertThat(ofBoth.newThreads()).isEmpty();
    }

    @Test
    void aReaderIsToldThatTheNodeWasClosed() throws InterruptedException {
        Synod synod = EmbeddedSynod.inMemory();
        try (LogReader<String> reader = synod.log(Codec.TEXT).followAll()) {
            assertThat(reader.poll(Duration.ofMillis(50))).isNull();
            synod.close();
            assertThatThrownBy(() -> reader.poll(SOON)).isInstanceOfSatisfying(RefusedException.class,
                    refused -> assertThat(refused.reason()).isEqualTo(RefusedException.Reason.CLOSED));
        }
    }

    @Test
    void whatIsWrongIsSaidInOneLine() throws IOException {
        assertRefused(EmbeddedSynod.single(), "either directory(...) or inMemory()");
        assertRefused(EmbeddedSynod.single().inMemory().property("paxos.lerner.storage", "memory"),
                "paxos.lerner.storage");
        assertRefused(EmbeddedSynod.single().directory(Files.createFile(directory.resolve("a file"))), "a file");
        assertRefused(EmbeddedSynod.member(3, "127.0.0.1:1,127.0.0.1:2").inMemory(), "paxos.id is '3'");
        assertRefused(EmbeddedSynod.member(0, "127.0.0.1").inMemory(), "host:port");
        assertRefused(EmbeddedSynod.member(0, "localhost:1,192.0.2.1:7500").inMemory(), "stands for the loopback");
        assertRefused(EmbeddedSynod.member(0, "192.0.2.1:7500").inMemory(), "needs the cluster's key");
        Path keys = Files.writeString(directory.resolve("keys"), SealKey.draw(1, new Random(1)).text());
        assertRefused(EmbeddedSynod.member(0, "192.0.2.1:7500").directory(directory.resolve("new")).keyFile(keys),
                "no address of this host");
        assertThat(directory.resolve("new")).doesNotExist();
        assertRefused(EmbeddedSynod.member(0, "127.0.0.1:1").inMemory().keyFile(directory.resolve("missing")),
                "missing");
    }

    static void assertRefused(EmbeddedSynod.Builder node, String cause) {
        assertThatThrownBy(node::start).isInstanceOf(SynodException.class).hasMessageContaining(cause)
                .hasMessageNotContaining("\n");
    }

    @Test
    void anObjectThatNoProcessRunsOutlivesRetentionAndDoesNotHoldTheLogBack() throws Exception {
        try (Synod synod =
                EmbeddedSynod.single().directory(directory).property("paxos.learner.retention.bytes", "20MB").start()) {
            Log<byte[]> log = synod.log(Codec.BYTES);
            Replicated<Counter> counter = Counter.at(synod);
            // After commands of this size a copy that is closed leaves no snapshot.
            IntStream.range(0, 9).forEach(_ -> counter.call().addLength(new byte[1_000_000]));
            counter.close();
            Position after = log.append(new byte[1]).join();
            // Retention may overtake the reader while it passes over the object's commands.
            ConditionFactory cut = await().atMost(Duration.ofSeconds(50)).ignoreException(LogGoneException.class);
            cut.pollInterval(Duration.ofMillis(1)).until(() -> {
                IntStream.range(0, 5).forEach(_ -> log.append(new byte[1 << 20]).join());
                try (LogReader<byte[]> reader = log.followAll()) {
                    return after.isBefore(Objects.requireNonNull(reader.poll(Duration.ofSeconds(10))).position());
                }
            });

            assertThat(Counter.at(synod).read().sum()).isEqualTo(9_000_000);
        }
    }
}
