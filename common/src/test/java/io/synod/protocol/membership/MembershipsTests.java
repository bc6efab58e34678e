package io.synod.protocol.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Which membership governs an instance (rule M1), and its bytes. */
class MembershipsTests {

    private static final ClusterLayout LAYOUT = new ClusterLayout(3, 2, 2, false);
    private static final List<StorageId> STORES =
            List.of(new StorageId(1, 10), new StorageId(1, 11), new StorageId(2, 12));

    private static Membership configured(Quorums quorums) {
        return Membership.configured(Levels.OLDEST, LAYOUT, quorums, 2);
    }

    private final Memberships formed = Memberships.formed(configured(Quorums.majority(3)).formed(STORES), null);

    private Membership numbered(int number) {
        Membership first = formed.newest();
        return new Membership(number, first.level(), false, first.quorums(), 1, first.acceptors(), first.proposers(),
                List.of(new Member(5, StorageId.UNKNOWN, "löwe:7805", "10.0.0.5:8805")));
    }

    @Test
    void aMembershipGovernsFrom1024InstancesAfterItsOwn() {
        Memberships changed = formed.decided(numbered(2), Memberships.ALPHA, 10);
        assertThat(changed.at(1_033)).isEqualTo(formed.newest());
        assertThat(changed.at(1_034)).isEqualTo(numbered(2));
        Memberships again = changed.decided(numbered(3), Memberships.ALPHA, 2_000);
        assertThat(again.at(3_024)).isEqualTo(numbered(3));
        assertThat(again.at(3_023)).isEqualTo(numbered(2));
        assertThat(again.at(1_033)).as("only two are remembered").isNull();
    }

    @Test
    void oneWhoseNumberDoesNotFollowIsVoid() {
        Memberships changed = formed.decided(numbered(2), Memberships.ALPHA, 10);
        assertThat(changed.decided(numbered(2), Memberships.ALPHA, 11)).isSameAs(changed);
        assertThat(changed.decided(numbered(4), Memberships.ALPHA, 11)).isSameAs(changed);
        assertThat(changed.decided(numbered(1), Memberships.ALPHA, 11)).isSameAs(changed);
    }

    @Test
    void onlyNewerOnesOfTheSameLogAreTakenOver() {
        Memberships changed = formed.decided(numbered(2), Memberships.ALPHA, 10);
        Memberships unknown = Memberships.configured(LogId.UNKNOWN, configured(Quorums.majority(3)));
        Memberships other = Memberships.configured(new LogId(5), configured(Quorums.majority(3)));
        assertThat(formed.isBehind(changed)).isTrue();
        assertThat(changed.isBehind(formed)).isFalse();
        assertThat(unknown.isBehind(formed)).isTrue();
        assertThat(other.isBehind(changed)).isFalse();
    }

    @Test
    void acceptorsThatDisagreeFormDifferentLogs() {
        assertThat(configured(Quorums.majority(3)).formed(STORES).logId()).isEqualTo(formed.logId());
        assertThat(configured(new Quorums(3, 1, 3)).formed(STORES).logId()).isNotEqualTo(formed.logId());
        assertThat(configured(Quorums.majority(3)).formed(STORES.reversed()).logId()).isNotEqualTo(formed.logId());
    }

    @Test
    void bytesComeBackAsTheyWereAndCutOnesAreRefused() {
        Memberships memberships = formed.decided(numbered(2), Memberships.ALPHA, 10);
        byte[] bytes = MembershipBytes.of(memberships);
        assertThat(MembershipBytes.readMemberships(ByteBuffer.wrap(bytes))).isEqualTo(memberships);
        assertThat(MembershipBytes.readMemberships(ByteBuffer.wrap(MembershipBytes.of(formed)))).isEqualTo(formed);
        byte[] one = MembershipBytes.of(memberships.newest());
        for (int length = 0; length < one.length; length++) {
            assertThat(MembershipBytes.read(ByteBuffer.wrap(one, 0, length).slice())).as("%s bytes", length).isNull();
        }
    }

    @Test
    void theLargestClusterThatMayBeConfiguredFits() {
        ClusterLayout largest = new ClusterLayout(Quorums.ACCEPTORS_MAX, NodeType.IDS_MAX, NodeType.IDS_MAX, false);
        List<StorageId> stores = Collections.nCopies(Quorums.ACCEPTORS_MAX, new StorageId(1, 10));
        Memberships memberships = Memberships.formed(Membership
                .configured(Levels.OLDEST, largest, Quorums.majority(Quorums.ACCEPTORS_MAX), NodeType.IDS_MAX)
                .formed(stores), null);
        assertThat(MembershipBytes.readMemberships(ByteBuffer.wrap(MembershipBytes.of(memberships))))
                .isEqualTo(memberships);
    }

    @Test
    void randomBytesNeverThrow() {
        Random random = new Random(3);
        byte[] good = MembershipBytes.of(formed.decided(numbered(2), Memberships.ALPHA, 10));
        int read = 0;
        for (int i = 0; i < 100_000; i++) {
            byte[] bytes = good.clone();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(4);
            Memberships memberships = MembershipBytes.readMemberships(ByteBuffer.wrap(bytes));
            if (memberships != null) {
                read++;
                assertThat(memberships.at(Objects.requireNonNull(memberships).start())).isNotNull();
            }
        }
        assertThat(read).isBetween(1, 99_999);
    }
}
