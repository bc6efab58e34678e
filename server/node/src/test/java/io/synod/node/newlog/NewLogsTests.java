package io.synod.node.newlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.property.PropertyValues;
import io.synod.node.InProcessCluster;
import io.synod.node.LoneNode;
import io.synod.node.ServerNode;
import io.synod.node.part.NodeDescription;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.membership.Continuation;
import io.synod.runtime.loop.EventLoop;
import io.synod.storage.StoreUnusableException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One replica is taken into a new log. */
@Timeout(60)
class NewLogsTests {

    private static final String ABC = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
    private static final Continuation FIRST = new Continuation(new LogId(7), 40);
    private static final String CONTINUES = "paxos.cluster.continues";
    private static final String REPLICAS = "paxos.cluster.replicas";

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path directory;

    private final List<String> addresses = InProcessCluster.freeAddresses(3);

    private Map<String, String> configuration(String... more) {
        Map<String, String> properties = LoneNode.properties("role=replica",
                "cluster.replicas=" + addresses.get(0) + "," + addresses.get(1),
                "acceptor.data-directory=" + directory.resolve("acceptor"),
                "learner.data-directory=" + directory.resolve("learner"));
        properties.putAll(LoneNode.properties(more));
        return properties;
    }

    private NodeDescription configured(String... more) {
        return NodeDescription.of(PropertyValues.of(configuration(more)));
    }

    private NewLog log(Continuation continuation) {
        return NewLog.parse(continuation.toString(), "replica-0=" + addresses.get(0) + ",replica-2=" + addresses.get(2),
                2, 2, Levels.LINKS);
    }

    private static InputStream bytes(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void storesAreSetAsideOnlyAfterTheNodeHasHaltedForThisLog() throws Exception {
        NewLogs logs;
        try (ServerNode node = ServerNode.start(configuration())) {
            logs = node.newLogs();
            assertThatThrownBy(() -> logs.begin(log(FIRST), NewLogs.LearnerData.OWN))
                    .hasMessageContaining("not halted");
            assertThatThrownBy(() -> logs.halt(log(FIRST), NewLogs.LearnerData.BACKUP))
                    .hasMessageContaining("no backup");
            assertThat(node.loop().awaitEnd(0)).isFalse();
            logs.halt(log(FIRST), NewLogs.LearnerData.OWN);
            assertThat(node.loop().state()).isEqualTo(EventLoop.State.STOPPED);
        }
        assertThat(NewLogNote.overrides(configured())).isEmpty();
        assertThatThrownBy(() -> logs.begin(log(new Continuation(new LogId(7), 39)), NewLogs.LearnerData.OWN))
                .hasMessageContaining("not halted");

        logs.begin(log(FIRST), NewLogs.LearnerData.OWN);

        assertThat(directory.resolve("acceptor/store")).doesNotExist();
        assertThat(directory.resolve("acceptor/former-1/store")).isDirectory();
        assertThat(directory.resolve("learner/store")).isDirectory();
        assertThat(NewLogNote.overrides(configured())).containsEntry(CONTINUES, FIRST.toString()).containsEntry(
                REPLICAS,
                addresses.get(0) + ",-," + addresses.get(2));
    }

    @Test
    void aNoteThatCannotBeExaminedIsNotTakenForAMissingOne() throws IOException {
        Path note = NewLogNote.file(configured());
        Files.createDirectories(note.getParent());
        Files.createSymbolicLink(note, note);

        assertThatThrownBy(() -> NewLogNote.overrides(configured())).isInstanceOf(StoreUnusableException.class);
    }

    /** The configured level is that of the cluster's first log, which was upgraded later. */
    @Test
    void theNewLogIsFormedAtTheLevelThatWasOrdered() throws IOException {
        NewLogNote.write(configured("cluster.forming-level=2"), log(FIRST));
        assertThat(NewLogNote.overrides(configured("cluster.forming-level=2")))
                .containsEntry("paxos.cluster.forming-level", "3");
        assertThat(NewLogNote.overrides(configured("cluster.continues=" + FIRST)))
                .containsEntry("paxos.cluster.forming-level", "3");
    }

    @Test
    void aLogThatTheNodeCouldNotStartInIsRefusedBeforehand() {
        try (ServerNode node = ServerNode.start(configuration("quorum.trim=2"))) {
            NewLogs logs = node.newLogs();
            String continues = FIRST.toString();
            assertThatThrownBy(
                    () -> logs.check(NewLog.parse(continues, "replica-0=" + addresses.get(0), 1, 1, null), 0))
                    .hasMessageContaining("paxos.quorum.trim");
            assertThatThrownBy(
                    () -> logs.check(NewLog.parse(continues, "replica-1=" + addresses.get(1), 1, 1, null), 0))
                    .hasMessageContaining("do not include replica-0");
            assertThatThrownBy(() -> logs.check(log(FIRST), Long.MAX_VALUE)).hasMessageContaining("has no room");
        }
    }

    @Test
    void aFileOfABackupStaysInItsFolderAndMustMatchItsChecksum() throws IOException {
        try (ServerNode node = ServerNode.start(configuration())) {
            NewLogs logs = node.newLogs();
            for (String wrong : List.of("../store/synced", "store/../../lock", "store", directory + "/file")) {
                assertThatThrownBy(() -> logs.put(wrong, 3, ABC, bytes("abc")))
                        .hasMessageContaining("must be a path below");
            }
            assertThatThrownBy(() -> logs.put("store/a", 3, ABC, bytes("abd"))).hasMessageContaining("other bytes");
            logs.put("store/b", 3, ABC, bytes("abc, and more than was announced"));
            assertThat(directory.resolve("learner/restoring/store").toFile().list()).containsExactly("b");
        }
    }

    @Test
    void theNoteWinsOverWhatItHasSupersededAndOverNothingLater() throws IOException {
        Continuation second = new Continuation(new LogId(8), 90, FIRST);
        NewLogNote.write(configured(), log(FIRST));
        NewLogNote.write(NodeDescription.of(configured().properties().with(NewLogNote.overrides(configured()))),
                log(second));

        assertThat(NewLogNote.overrides(configured())).containsEntry(CONTINUES, second.toString());
        assertThat(NewLogNote.overrides(configured("cluster.continues=" + FIRST))).containsEntry(CONTINUES,
                second.toString());
        assertThat(NewLogNote.overrides(configured("cluster.continues=" + new LogId(9) + ":100")))
                .doesNotContainKey(CONTINUES).containsKey(REPLICAS);
        assertThat(NewLogNote.overrides(configured("cluster.replicas=" + addresses.get(2)))).doesNotContainKey(REPLICAS)
                .containsKey(CONTINUES);

        Files.writeString(NewLogNote.file(configured()), "continues=what\n");
        assertThatThrownBy(() -> NewLogNote.overrides(configured())).isInstanceOf(StoreUnusableException.class);
    }

    /** F30: a note with another instance would make a learner cut its log there. */
    @Test
    void aFlipInAnyBitOfTheNoteIsRefusedByNameOrChangesNothing() throws IOException {
        NodeDescription node = configured();
        NewLogNote.write(node, log(FIRST));
        Map<String, String> whole = NewLogNote.overrides(node);
        Path file = NewLogNote.file(node);
        byte[] bytes = Files.readAllBytes(file);
        for (int bit = 0; bit < 8 * bytes.length; bit++) {
            byte[] flipped = bytes.clone();
            flipped[bit / 8] = (byte) (flipped[bit / 8] ^ (1 << (bit % 8)));
            Files.write(file, flipped, StandardOpenOption.WRITE);
            try {
                assertThat(NewLogNote.overrides(node)).as("bit %s", bit).isEqualTo(whole);
            } catch (StoreUnusableException e) {
                assertThat(e).hasMessageContainingAll(file.toString(), "into the configuration");
            }
        }
    }

    @Test
    void aNoteThatAnEarlierVersionWroteWithoutAChecksumIsTaken() throws IOException {
        NewLogNote.write(configured(), log(FIRST));
        Path file = NewLogNote.file(configured());
        Files.write(file, Files.readAllLines(file).stream().filter(line -> !line.contains("checksum")).toList());

        assertThat(NewLogNote.overrides(configured())).containsEntry(CONTINUES, FIRST.toString());
    }

    @Test
    void aConfigurationThatWasChangedWhileTheNodeRanIsSupersededToo() throws IOException {
        NewLogNote.write(configured(), log(FIRST));
        NodeDescription onDisk = configured("cluster.replicas=" + String.join(",", addresses));

        for (int start = 0; start < 2; start++) {
            assertThat(NewLogNote.overrides(onDisk)).containsEntry(REPLICAS,
                    addresses.get(0) + ",-," + addresses.get(2));
        }
    }
}
