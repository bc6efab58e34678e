package io.synod.protocol.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.ClusterLayout;
import io.synod.protocol.NodeId;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.MembershipChange.Place;
import io.synod.protocol.membership.MembershipChange.RefusedException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Each instance has one membership, and only the stores that it names vote there (rules M1, M5, M6). */
class ChangedMembershipsTests {

    private static final StorageId FIRST = new StorageId(1, 7);
    private static final StorageId SECOND = new StorageId(1, 8);
    private static final StorageId LATER = new StorageId(2, 9);

    private static final Memberships FORMED = Memberships.formed(
            Membership.configured(1, new ClusterLayout(2, 1, 1, false), Quorums.majority(2), 1)
                    .formed(List.of(FIRST, SECOND)),
            null);

    private static LogEntry.Members replaced(Membership before, StorageId store) throws RefusedException {
        NodeId acceptor = NodeId.parse("acceptor-1");
        return new LogEntry.Members(10,
                MembershipChange.of(List.of(new Place(acceptor, "", "")), List.of()).after(before,
                        id -> id == 1 ? store : FIRST));
    }

    @Test
    void newMembersDecideFromTheirStartOnAndTheFormerUpToThere() throws RefusedException {
        Memberships changed = FORMED.decided(replaced(FORMED.newest(), LATER).next(), 10, 5);

        assertThat(changed.start()).isEqualTo(15);
        assertThat(changed.at(14)).isEqualTo(FORMED.newest());
        assertThat(changed.at(15)).isEqualTo(changed.newest());
        assertThat(changed.votes(1, SECOND, 14)).isTrue();
        assertThat(changed.votes(1, SECOND, 15)).isFalse();
        assertThat(changed.votes(1, LATER, 15)).isTrue();
        assertThat(changed.votes(0, FIRST, 15)).isTrue();
        assertThat(changed.names(1, SECOND)).isTrue();
    }

    @Test
    void onlyBeforeAnyChangeDoesAStoreOfALaterGenerationStandForTheFormer() throws RefusedException {
        assertThat(FORMED.votes(1, LATER, 1)).isTrue();
        Memberships changed = FORMED.decided(replaced(FORMED.newest(), LATER).next(), 10, 5);
        assertThat(changed.votes(1, new StorageId(3, 1), 15)).isFalse();
    }

    @Test
    void ofTwoChangesOfTheSameMembersTheFirstCounts() throws RefusedException {
        LogEntry.Members one = replaced(FORMED.newest(), LATER);
        LogEntry.Members other = replaced(FORMED.newest(), new StorageId(2, 10));
        Memberships changed = FORMED.decided(one.next(), one.distance(), 5);
        assertThat(changed.decided(other.next(), other.distance(), 6)).isEqualTo(changed);
        Memberships again = changed.decided(replaced(changed.newest(), SECOND).next(), 10, 20);
        assertThat(again.number()).isEqualTo(3);
        assertThat(again.at(14)).as("two are remembered").isNull();
        assertThat(again.settled()).isEqualTo(14);
    }

    @Test
    void theEntryIsAloneInItsBatch() throws RefusedException {
        LogEntry.Members entry = replaced(FORMED.newest(), LATER);
        assertThat(LogEntry.Members.in(entry.toBatch())).isEqualTo(entry);
        assertThat(LogEntry.Members.in(entry.toBatch().slice(0, entry.toBatch().length() - 1))).isNull();
    }

    @Test
    void bytesOfMembersThatNoClusterCanHaveAreRefused() {
        List<Member> some = List.of(Member.of(0));
        List<Member> high = List.of(Member.of(40));
        assertThat(read(new Membership(2, 2, false, Quorums.majority(1), 1, some, some, some))).isNotNull();
        assertThat(read(new Membership(2, 2, false, Quorums.majority(1), 1, high, some, some))).isNull();
        assertThat(read(new Membership(2, 2, false, Quorums.majority(1), 1, some, List.of(), some))).isNull();
        assertThat(read(new Membership(2, 2, false, Quorums.majority(1), 1, some, some, List.of()))).isNull();
        assertThat(read(new Membership(2, 2, true, Quorums.majority(1), 1, some, high, some))).isNull();
    }

    private static @Nullable Membership read(Membership membership) {
        return MembershipBytes.read(ByteBuffer.wrap(MembershipBytes.of(membership)));
    }
}
