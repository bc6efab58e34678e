package io.synod.node.oldstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.MembershipBytes;
import io.synod.protocol.membership.Memberships;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateRecordsTests {

    /** A store is an ordinary member once nobody asks the members that formed the log any more. */
    @ParameterizedTest
    @CsvSource({"2, 98, true", "2, 99, false", "3, 99, false"})
    void aStoreThatWasAddedWhileAskingIsKeptOnceAllBeforeIsTrimmed(int number, long trimPoint, boolean emptied)
            throws IOException {
        StorageId renewed = new StorageId(2, 6);
        List<Member> one = List.of(Member.of(0).withStorageId(renewed));
        List<Member> others = List.of(Member.of(0));
        Memberships known = new Memberships(new LogId(77), LogId.UNKNOWN,
                new Membership(number, Levels.OLDEST, false, Quorums.majority(1), 1, one, others, others),
                100L * (number - 1),
                new Membership(number - 1, Levels.OLDEST, false, Quorums.majority(1), 1, one, others, others), 1);
        StateRecords records = new StateRecords();
        records.add(StateRecords.RENEWED, ByteBuffer.allocate(16).putLong(2).putLong(6).array());
        records.add(StateRecords.LOG, ByteBuffer.allocate(8).putLong(77).array());
        records.add(StateRecords.TRIM, ByteBuffer.allocate(8).putLong(trimPoint).array());
        records.add(StateRecords.MEMBERSHIPS, MembershipBytes.of(known));

        assertThat(records.isInEarlierRejoin()).isEqualTo(emptied);
    }
}
