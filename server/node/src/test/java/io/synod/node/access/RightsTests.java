package io.synod.node.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.key.Grant;
import io.synod.cluster.key.Grant.Access;
import io.synod.cluster.key.Grant.Kind;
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
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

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

    private static AtomicAppend moving(String... consumers) {
        return AtomicAppend.of(true, List.of(), Stream.of(consumers)
                .map(name -> new AtomicAppend.Move(name, LogPosition.atStartOf(1), LogPosition.atStartOf(2))).toList(),
                List.of());
    }

    private static AtomicAppend writing(String... streams) {
        return AtomicAppend.of(true, Stream.of(streams)
                .map(name -> new AtomicAppend.Value(new Labels(List.of(name), Map.of()), KEY)).toList(), List.of(),
                List.of());
    }

    private static AtomicAppend checking(String stream) {
        return writing().withConditions(append(true, stream).conditions());
    }

    private static Bytes command(String object) {
        return Bytes.wrap(ObjectLayout.head(object, false));
    }

    private static Map<String, String[]> query(String parameter, String... values) {
        return Map.of(parameter, values);
    }

    private static Arguments needs(String right, String tooSmall, Consumer<Rights> call) {
        return Arguments.of(right, tooSmall, call);
    }

    static Stream<Arguments> calls() {
        String snapshots = ObjectLayout.SNAPSHOTS + "x";
        String skips = ObjectLayout.SKIPS + "x";
        Map<String, String[]> ofConsumer = Map.of("stream", new String[] {"own"}, "consumer", new String[] {"x"});
        return Stream.of(
                needs("write:consumer:x", "read:consumer:x", may -> may.requireAppend(moving("own", "x"))),
                needs("write:consumer:x", "write:stream:x", may -> may.requireValue(moving("x").toBytes(), true)),
                needs("write:consumer:x", "read:consumer:x", may -> may.requireConsumer(Access.WRITE, "x")),
                needs("read:consumer:x", "read:stream:x", may -> may.requireConditions(moving("x"))),
                needs("read:consumer:x", "read:stream:x", may -> may.requireRead(ofConsumer)),
                needs("write:stream:x", "read:stream:x", may -> may.requireAppend(writing("own", "x"))),
                needs("write:stream:x", "read:stream:x", may -> may.requireAppend(writing("x", "own"))),
                needs("erase:stream:x", "write:stream:x", may -> may.requireStreams(Access.OPERATE, "x")),
                needs("read:stream:x", "read:object:x", may -> may.requireRead(query("stream", "own", "x"))),
                needs("read:stream:x", "read:object:x", may -> may.requireRead(query("stream", "own\nx"))),
                needs("read:stream:x", "read:stream:x%2A", may -> may.requireRead(query("stream", "x*"))),
                needs("read:object:x", "read:stream:x", may -> may.requireRead(query("object", "x"))),
                needs("write:object:x", "read:object:x", may -> may.requireValue(command("x"), false)),
                needs("write:object:x", "read:object:x", may -> may.requireCheckpoint(Access.WRITE, snapshots)),
                needs("skip:object:x", "write:object:x", may -> may.requireCheckpoint(Access.WRITE, skips)),
                needs("read:object:x", "read:stream:x", may -> may.requireCheckpoint(Access.READ, snapshots)),
                needs("read:object:x", "read:object:synod", may -> may.requireCheckpointLookup(snapshots)),
                needs("read:object:x", "read:stream:x", may -> may.requireCheckpointLookup("x")));
    }

    /** Both tokens may change other names, so that only the check of this name can refuse the call. */
    @ParameterizedTest(name = "{index}: {0}, and not {1}")
    @MethodSource("calls")
    void aCallTakesItsRightToEveryName(String right, String tooSmall, Consumer<Rights> call) {
        call.accept(rights(right, "erase:stream:own", "write:consumer:own"));

        assertThatThrownBy(() -> call.accept(rights(tooSmall, "erase:stream:own", "write:consumer:own")))
                .isInstanceOfSatisfying(ProblemException.class, e -> assertThat(e.status()).isEqualTo(403));
    }

    @Test
    void rightsToAllStreamsAndObjectsDoNotOpenTheWholeLog() {
        Rights wide = rights("write:stream:*", "write:object:*");
        assertThatThrownBy(() -> wide.requireRead(Map.of())).hasMessageContaining("whole log");
        assertThat(wide.mayReadStream("")).isFalse();
        assertThat(wide.allowsCheckpoint(Access.READ, "profiles")).isFalse();
    }

    @Test
    void aRightToReadEverythingChangesNothing() {
        Grant grant = Grant.parse(List.of("write:consumer:own")).withAllNamesFor(HttpRole.READER);
        Rights auditor = Rights.of(new Caller("ann", HttpRole.SUBMITTER, grant, () -> true));
        assertThat(List.of("own", "x")).filteredOn(auditor::mayChangeConsumer).containsExactly("own");
        assertThatThrownBy(() -> auditor.requireValue(command("x"), false)).hasMessageContaining("write the object");
        assertThatThrownBy(() -> rights("read:stream:*").requireAppend(checking("x")))
                .hasMessageContaining("may not write");
    }

    @Test
    void aListingShowsOnlyReadableNames() {
        assertThat(SHOP.streamsWithin("")).containsExactlyInAnyOrder("own", "seen");
        assertThat(SHOP.streamsWithin("s")).containsExactly("seen");
        assertThat(SHOP.streamsWithin("own1")).containsExactly("own1");
        assertThat(List.of("seen", "unseen")).filteredOn(SHOP::mayReadStream).containsExactly("seen");
        assertThat(SHOP.mayRead(Kind.CONSUMER, "seen")).isFalse();
    }

    @Test
    void aNameThatNoClientWouldWriteIsRefused() {
        String value = new String(labeled(KEY, "own?").toByteArray(), StandardCharsets.ISO_8859_1);
        Map.of("own*", "malformed", "own\n", "malformed", "own\u00FF", "not UTF-8").forEach((name, why) -> {
            byte[] renamed = value.replace("own?", name).getBytes(StandardCharsets.ISO_8859_1);
            assertRefused(Bytes.wrap(renamed), false, why);
        });
    }

    /** A token that met the key of another could have that token's value dropped as a repetition. */
    @Test
    void writesToDifferentNamesShareNoKey() {
        assertThat(Stream.of("x", "y").flatMap(name -> Stream.of(command(name), writing(name).toBytes(),
                writing("own", name).toBytes(), moving(name).toBytes(), checking(name).toBytes())))
                .map(value -> SHOP.keyFor(KEY, value)).doesNotHaveDuplicates();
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
        assertThatThrownBy(() -> reader.requireAppend(writing("own"))).hasMessageContaining("role submitter");
        assertThat(reader.mayChangeConsumer("own")).isFalse();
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
        assertRefused(writing().toBytes(), true, "names nothing");
        assertRefused(new Labels(List.of(), Map.of("type", "order")).attachTo(KEY), false, "without a stream");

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
