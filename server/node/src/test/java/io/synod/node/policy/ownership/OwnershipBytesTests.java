package io.synod.node.policy.ownership;

import static io.synod.node.policy.ownership.OwnedLog.LEASE_MILLIS;
import static io.synod.node.policy.ownership.OwnedLog.appendOf;
import static io.synod.node.policy.ownership.OwnedLog.at;
import static io.synod.node.policy.ownership.OwnedLog.faultAt;
import static io.synod.protocol.LogPosition.NOWHERE;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.session.ConsumerState;
import io.synod.learner.state.LogState;
import io.synod.node.policy.erasure.ErasurePass;
import io.synod.node.policy.erasure.Erasures;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.AtomicAppend.Move;
import io.synod.protocol.stream.ConsumerCommand;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.PseudoConsumers;
import io.synod.protocol.stream.StreamLimits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Notes, stamps and snapshots have the bytes of {@code docs/internals/wire-format.md}, and level 4 can do without them.
 */
class OwnershipBytesTests {

    private static final String EPOCH_7 = "0000000000000007";
    private static final String AT_2 = "0000000000000002 00000000";
    private static final String FAULT = AT_2 + "01 73 01 45 00 00000001";

    private final OwnedLog log = new OwnedLog(Levels.OWNERSHIP);

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text.replaceAll("\\s", ""));
    }

    private static Move note(int kind, String data) {
        return new Move(Character.toString(kind) + "a" + data, NOWHERE, NOWHERE);
    }

    @Test
    void aFencedMoveIsAMoveBetweenStampsAndANote() {
        assertThat(PseudoConsumers.encode(List.of(new Move("c", at(1), at(2), 7, 8)))).containsExactly(
                new Move("c", new LogPosition(4340773188179754040L, 1515245641),
                        new LogPosition(2849337996689412425L, 1123457535)),
                note(1, "AAAAAAAAAAcAAAAAAAAAAQAAAAAAAAAAAAAACAAAAAAAAAACAAAAAA=="));
    }

    @Test
    void eachCommandHasItsBytes() {
        Map<ConsumerCommand.Change, String> golden = Map.of(
                new ConsumerCommand.Claim(7, "a", 1_000, -1), "01" + EPOCH_7 + "01 61 000003e8 ffffffffffffffff",
                new ConsumerCommand.Renew(7, null), "02" + EPOCH_7 + "00",
                new ConsumerCommand.Release(7, faultAt(2)), "03" + EPOCH_7 + "01" + FAULT,
                new ConsumerCommand.Expire(7), "04" + EPOCH_7,
                new ConsumerCommand.Reset(), "05",
                new ConsumerCommand.Skip(at(2)), "06" + AT_2,
                new ConsumerCommand.Park(7, faultAt(2)), "07" + EPOCH_7 + FAULT,
                new ConsumerCommand.Unpark(7, at(2)), "08" + EPOCH_7 + AT_2,
                new ConsumerCommand.Retry(at(2)), "09" + AT_2);

        assertThat(golden).hasSize(ConsumerCommand.Change.class.getPermittedSubclasses().length);
        golden.forEach((change, bytes) -> {
            AtomicAppend expected = appendOf(note(2, Base64.getEncoder().encodeToString(hex("01 63" + bytes))));
            assertThat(new ConsumerCommand("c", change).toAppend(List.of())).isEqualTo(expected);
            assertThat(ConsumerCommand.in(expected)).isEqualTo(new ConsumerCommand("c", change));
        });
    }

    @Test
    void aSnapshotEndsWithTheOwnersAndTheStreams() {
        long epoch = log.claim("a");
        log.move(at(2), epoch);
        log.succeed(OwnerCalls.park(epoch, faultAt(2)));

        assertThat(log.state.snapshot(OwnedLog.ID).state().toByteArray()).endsWith(hex("""
                0000000000000000 00000001
                01 63 %s 0000000000000000 00000000 0000000000000000 00000000
                0000000000000065 0000000000000065 0000000000000064 0000000000000003
                01 01 61 0000000000000065 000003e8 0000000000000000 0000000000000000
                01 %s 0000000000000064 01
                00000001 %s 0000000000000064 00
                00000000
                """.formatted(AT_2, FAULT, FAULT)));
    }

    @Test
    void theLongestTextsFitACommandAndASnapshot() {
        String longest = "€".repeat(StreamLimits.NAME_BYTES_MAX / 3);
        ConsumerFault fault = new ConsumerFault(at(1), longest, longest, true, Integer.MAX_VALUE);
        log.consumer = longest;
        long epoch = log.claim(longest);
        log.succeed(OwnerCalls.park(epoch, fault));
        LearnerSnapshot snapshot = log.state.snapshot(OwnedLog.ID);

        assertThat(log.state.snapshotBytesMax()).isGreaterThanOrEqualTo(snapshot.state().length());
        assertThat(LogState.of(snapshot).consumers()).containsExactly(log.seen());
        log.succeed(OwnerCalls.release(longest, epoch, fault));
        assertThat(log.seen().fault()).isEqualTo(fault);
    }

    @Test
    void belowLevel5ACommandChangesNothing() {
        OwnedLog earlier = new OwnedLog(Levels.BOUND);
        assertThat(earlier.decide(earlier.submitted(earlier.claimBy("a"), false))).isTrue();
        assertThat(earlier.seen()).isEqualTo(ConsumerState.unknown("c"));
    }

    @Test
    void anErasureLeavesTheFencedMoveOfAnAppend() {
        long epoch = log.claim("a");
        LogState replay = LogState.of(log.state.snapshot(OwnedLog.ID));
        log.decide(AtomicAppend.of(true,
                List.of(new AtomicAppend.Value(new Labels(List.of("s"), Map.of()), Bytes.ofUtf8("secret"))),
                List.of(new Move("c", NOWHERE, at(2), epoch)), List.of()));
        long next = log.state.position() + 1;
        Erasures erasures = new Erasures(new HashMap<>());
        erasures.add(next, new EntryWriter(0).erasure(new LogEntry.Erasure(Bytes.ofUtf8("s"), at(next))).take());
        Delivered erased =
                Objects.requireNonNull(new ErasurePass(erasures, next, List.of()).visit(log.instances.getLast()));
        replay.apply(erased.instance(), erased.batch());

        assertThat(new String(erased.batch().toByteArray(), StandardCharsets.ISO_8859_1)).doesNotContain("secret");
        assertThat(replay.consumer("c").position()).isEqualTo(at(2));
        assertThat(replay.snapshot(OwnedLog.ID).state()).isEqualTo(log.state.snapshot(OwnedLog.ID).state());
    }

    /** The map judges plain moves as protocol level 4 does, which knows no notes. */
    @Test
    void lateAndDamagedNotesKeepTheirBytesAndTheVerdictsAndHashesOfLevel4() {
        Random random = new Random(1);
        LogState client = LogState.of(log.state.snapshotForClients(OwnedLog.ID));
        LogState restarting = LogState.of(log.state.snapshot(OwnedLog.ID));
        Map<String, LogPosition> released = new HashMap<>();
        List<AtomicAppend> made = new ArrayList<>();
        int fencedMoves = 0;
        for (int round = 0; round < 2_000; round++) {
            made.add(someAppend(random));
            AtomicAppend chosen = random.nextInt(5) == 0 ? made.get(random.nextInt(made.size())) : made.getLast();
            Move[] plain = PseudoConsumers.encode(chosen.moves()).stream()
                    .map(move -> random.nextInt(8) == 0 ? damaged(move, random) : move).toArray(Move[]::new);
            AtomicAppend read = Objects.requireNonNull(AtomicAppend.read(appendOf(plain).toBytes()));
            assertThat(read.toBytes()).isEqualTo(appendOf(plain).toBytes());

            boolean holds = Stream.of(plain)
                    .allMatch(move -> released.getOrDefault(move.consumer(), NOWHERE).equals(move.from()));
            Stream.of(plain).filter(unused -> holds).forEach(move -> released.put(move.consumer(), move.to()));
            fencedMoves += holds && read.moves().getFirst().hasEpoch() ? 1 : 0;
            assertThat(log.decide(read)).isEqualTo(holds);
            client.apply(log.state.position(), log.instances.getLast().batch());
            assertThat(log.heldIn(client)).isEqualTo(holds);
            restarting = LogState.of(restarting.snapshot(OwnedLog.ID));
            restarting.apply(log.state.position(), log.instances.getLast().batch());
            assertThat(restarting.consumer("c")).isEqualTo(log.seen());
        }
        assertThat(fencedMoves).isGreaterThan(100);
        assertThat(client.level()).isEqualTo(Levels.BOUND);
        assertThat(client.snapshot(OwnedLog.ID).state()).isEqualTo(log.state.snapshotForClients(OwnedLog.ID).state());
    }

    private AtomicAppend someAppend(Random random) {
        log.pass(random.nextInt(LEASE_MILLIS));
        long epoch = log.seen().epoch();
        int instance = 1 + random.nextInt(3);
        String owner = random.nextInt(4) == 0 ? "b" : "a";
        ConsumerCall call = switch (random.nextInt(14)) {
            case 0 -> OwnerCalls.renew(epoch, faultAt(instance));
            case 1 -> OwnerCalls.release(owner, epoch, null);
            case 2 -> OwnerCalls.park(epoch, faultAt(instance));
            case 3 -> OwnerCalls.unpark(epoch, at(instance));
            case 4 -> OwnerCalls.expire();
            case 5 -> OperatorCalls.reset(instance == 1 ? NOWHERE : at(instance));
            case 6 -> OperatorCalls.skip(at(instance));
            case 7 -> OperatorCalls.retry(NOWHERE);
            default -> OwnerCalls.claim(owner, LEASE_MILLIS, 1);
        };
        return log.step(call, false) instanceof ConsumerCall.Submit submit ? submit.append()
                : appendOf(new Move("c", log.seen().position(), at(instance), log.seen().fence()));
    }

    private static Move damaged(Move move, Random random) {
        StringBuilder name = new StringBuilder(move.consumer());
        int at = random.nextInt(name.length());
        switch (random.nextInt(3)) {
            case 0 -> name.setLength(at + 1);
            case 1 -> name.setCharAt(at, "Az/=€ ".charAt(random.nextInt(6)));
            default -> name.insert(at, "AAAA");
        }
        return new Move(name.toString(), move.from(), move.to());
    }
}
