package io.synod.node.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.key.Grant;
import io.synod.cluster.key.Grant.Access;
import io.synod.cluster.key.HttpRole;
import io.synod.cluster.property.PropertyValues;
import io.synod.node.part.HttpTokens;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class RightsTests {

    private static final Bytes KEY = Bytes.ofUtf8("k");
    private static final Rights SHOP = rights("write:stream:own", "read:stream:seen", "write:object:*");

    private static Rights rights(String... words) {
        return Rights.of(new Caller("shop", HttpRole.SUBMITTER, Grant.parse(List.of(words)), () -> true));
    }

    private static Bytes labeled(Bytes value, String... streams) {
        return new Labels(List.of(streams), Map.of()).attachTo(value);
    }

    private static AtomicAppend append(boolean hasKey, String condition) {
        AtomicAppend.Value value = new AtomicAppend.Value(new Labels(List.of("own"), Map.of()), KEY);
        return AtomicAppend.of(hasKey, List.of(value, value), List.of(),
                List.of(new AtomicAppend.Condition(condition, LogPosition.atStartOf(1))));
    }

    private static void assertRefused(Bytes value, boolean hasKey, String why) {
        assertThatThrownBy(() -> SHOP.requireValue(value, hasKey)).hasMessageContaining(why)
                .isInstanceOfSatisfying(ProblemException.class, e -> assertThat(e.status()).isEqualTo(403));
        Rights.ALL.requireValue(value, hasKey);
    }

    @Test
    void aRightToReadAllowsAConditionButNoWrite() {
        SHOP.requireValue(append(true, "seen").toBytes(), true);
        assertRefused(append(true, "unseen").toBytes(), true, "read the stream 'unseen'");
        assertRefused(labeled(KEY, "own", "seen"), false, "write the stream 'seen'");
        assertThat(rights("read:stream:*").mayWrite()).isFalse();
    }

    @Test
    void aRoleForAllNamesAndAHigherRightLendEachOtherNothing() {
        Grant games = Grant.parse(List.of("skip:object:games"));
        for (HttpRole role : List.of(HttpRole.READER, HttpRole.SUBMITTER)) {
            Rights both = Rights.of(new Caller("ann", HttpRole.OPERATOR, games.withAllNamesFor(role), () -> true));
            both.requireRead(Map.of());
            both.requireCheckpoint(Access.READ, "profiles");
            both.requireCheckpoint(Access.WRITE, ObjectLayout.SKIPS + "games");
            assertThat(both.allowsCheckpoint(Access.WRITE, ObjectLayout.SKIPS + "shop")).isFalse();
            assertThat(both.allowsCheckpoint(Access.WRITE, "profiles")).isFalse();
            assertThat(both.allowsCheckpoint(Access.WRITE, ObjectLayout.SNAPSHOTS + "shop"))
                    .isEqualTo(role == HttpRole.SUBMITTER);
            assertThatThrownBy(() -> both.requireForAllNames(HttpRole.OPERATOR, "trim")).hasMessageContaining("trim");
        }
    }

    @Test
    void aReaderWritesNothingWhateverItsGrant() {
        Rights reader = Rights.of(new Caller("app", HttpRole.READER));
        assertThat(reader.mayWrite()).isFalse();
        assertThatThrownBy(() -> reader.requireValue(KEY, false)).hasMessageContaining("role submitter");
    }

    @Test
    void bytesAreJudgedAsLearnersReadThem() {
        Bytes whole = append(true, "own").toBytes();
        assertRefused(whole, false, "without a stream");
        for (int length = 0; length < whole.length(); length++) {
            assertRefused(whole.slice(0, length), true, "without a stream");
        }
        assertRefused(append(true, "own").value(0), false, "part of an append");
        assertRefused(labeled(labeled(KEY, "foreign"), "own"), false, "mark");
        assertRefused(labeled(Bytes.wrap(ObjectLayout.head("a", false)), "own"), false, "mark");
        assertRefused(ObjectLayout.confirmation(), false, "empty");

        Bytes value = labeled(KEY, "own");
        byte[] erased = value.toByteArray();
        Objects.requireNonNull(LabeledValue.of(value)).eraseIn(erased, value);
        assertRefused(Bytes.wrap(erased), false, "erased");
    }

    @Test
    void aShortenedCheckpointBelongsOnlyToGrantsThatCoverItsBeginning() {
        String object = "a".repeat(100);
        String checkpoint = ObjectLayout.checkpointName(ObjectLayout.SNAPSHOTS, object);
        Rights wide = rights("write:object:" + "a".repeat(20));
        wide.requireObject(Access.WRITE, object);
        wide.requireCheckpoint(Access.WRITE, checkpoint);

        assertThat(rights("write:object:" + "a".repeat(20) + "~").allowsCheckpoint(Access.READ, checkpoint)).isFalse();
        assertThatThrownBy(() -> rights("write:object:" + "a".repeat(21)).requireObject(Access.WRITE, object))
                .hasMessageContaining("shorten the name or the prefix");
    }

    @Test
    void aKeyDependsOnlyOnTheNamesThatAreWritten() {
        assertThat(SHOP.keyFor(KEY, labeled(KEY, "own")).utf8()).as("logs hold this form")
                .isEqualTo("R8_bl-67_ya-Et1fgd_Jtab3RJhTOyH2Il55_igcUyQ");
        assertThat(SHOP.keyFor(KEY, labeled(KEY, "own1", "own2")))
                .isEqualTo(rights("write:stream:*").keyFor(KEY, labeled(Bytes.EMPTY, "own2", "own1")))
                .isNotEqualTo(SHOP.keyFor(KEY, labeled(KEY, "own1")));
        assertThat(SHOP.keyFor(KEY, append(true, "own"))).isEqualTo(SHOP.keyFor(KEY, append(true, "seen").toBytes()));
        assertThat(SHOP.keyFor(KEY, append(false, "own"))).isNotEqualTo(KEY);
        assertThat(Rights.ALL.keyFor(KEY, labeled(KEY, "own"))).isEqualTo(KEY);
    }

    @Test
    void anEntryKeepsItsRightsInAPropertyAndNoCommentCutsThemShort() {
        String entry = "shop:reader:" + "0".repeat(64) + " read:lock:b read:stream:a";
        assertThat(HttpTokens.read(PropertyValues.of(Map.of("paxos.security.tokens", entry))).getFirst().entry())
                .isEqualTo(entry);
        PropertyValues none = PropertyValues.of(Map.of());
        assertThat(HttpTokens.read(none, Bytes.ofUtf8(entry.replace(' ', '\t') + " # b\r\n").toByteArray()).getFirst()
                .entry()).isEqualTo(entry);
        assertThatThrownBy(() -> HttpTokens.read(none, Bytes.ofUtf8(entry + "#b").toByteArray()))
                .hasMessageContaining("%23");
    }
}
