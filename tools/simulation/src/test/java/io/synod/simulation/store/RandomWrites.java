package io.synod.simulation.store;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.acceptor.state.AcceptorWrite.BatchAccepted;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.role.Write;
import io.synod.simulation.random.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Draws groups of writes that an acceptor could make. */
final class RandomWrites {

    private static final LogId LOG = new LogId(-7);

    private final SeededRandom random;
    private long round;
    private int batches;

    RandomWrites(SeededRandom random) {
        this.random = random;
    }

    /** Returns how many marked batches were made. Their ids begin with 1. */
    int batches() {
        return batches;
    }

    Bytes batch(int length) {
        return MarkedBatches.of(++batches, length);
    }

    /** Returns a ballot above all earlier ones, so that a ballot and an instance name one batch. */
    Ballot ballot() {
        return new Ballot(++round, random.between(0, 2), random.nextLong());
    }

    List<Write> group(AcceptorRecovery state) {
        List<Write> writes = new ArrayList<>();
        if (random.chance(0.2)) {
            writes.add(other(state));
        }
        long instance = random.chance(0.15) ? random.between(state.trimPoint(), state.highest())
                : state.highest() + random.pick(0, 0, 0, 0, 0, 0, 3, 1_020);
        Ballot ballot = ballot();
        for (int left = random.pick(0, 1, 1, 1, 2, 6); left > 0; left--) {
            int bytesMax = random.pick(0, 700, 700, 700, 5_000, 5_000, 14_000, random.chance(0.1) ? 70_000 : 100);
            writes.add(new BatchAccepted(++instance, ballot, batch(random.between(0, bytesMax))));
        }
        if (random.chance(0.15) && instance > state.trimPoint()) {
            writes.add(
                    new AcceptorWrite.TrimAdvanced(Math.max(state.trimPoint() + 1, instance - random.pick(0, 1, 5))));
        }
        return writes.isEmpty() ? List.of(new AcceptorWrite.Promised(ballot)) : writes;
    }

    private AcceptorWrite other(AcceptorRecovery state) {
        int acceptor = random.between(0, 4);
        return switch (random.between(0, 3)) {
            case 0 -> new AcceptorWrite.StorageNoted(acceptor, new StorageId(1, -acceptor));
            case 1 -> new AcceptorWrite.WatermarkKnown(state.watermark() + 3);
            case 2 -> state.promised().equals(Ballot.NONE) && !state.logId().isKnown()
                    ? new AcceptorWrite.ToldToRejoin(state.storageId()) : new AcceptorWrite.LogFormed(LOG);
            default -> new AcceptorWrite.MembershipsKnown(
                    memberships(state.memberships() == null ? 2 : state.memberships().number() + 1, acceptor + 1));
        };
    }

    static Memberships memberships(int number, int members) {
        return new Memberships(LOG, LogId.UNKNOWN, membership(number, members), 100L * number,
                membership(number - 1, 1), 1);
    }

    private static Membership membership(int number, int members) {
        List<Member> plain = IntStream.range(0, members).mapToObj(Member::of).toList();
        return new Membership(number, Levels.OLDEST, false, Quorums.majority(members), 1,
                plain.stream().map(member -> member.withStorageId(new StorageId(1, member.id()))).toList(), plain,
                plain);
    }
}
