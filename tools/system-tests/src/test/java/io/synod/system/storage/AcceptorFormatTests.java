package io.synod.system.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.node.acceptor.storage.DurableAcceptorStore;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.system.support.Commands;
import io.synod.system.support.Synod;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every later version must open the fixture, so it is never written anew once its format is released. */
class AcceptorFormatTests {

    private static final StorageId OWN = new StorageId(1, 11);
    private static final StorageId OTHER = new StorageId(1, 12);
    private static final Ballot EARLIER = new Ballot(3, 0, 21);
    private static final Ballot LATER = new Ballot(4, 1, 22);
    private static final Ballot PROMISED = new Ballot(5, 0, 23);

    /**
     * The store has accepted 100 instances in commits of their own, and instance 50 once more. Its first segment was
     * freed by a trim, the next two are sealed, and its last is a spare.
     */
    @Test
    void aStoreOfFormat3HasAllItsVotes(@TempDir Path directory) {
        Path archive = Synod.root().resolve("tools/system-tests/src/test/resources/acceptor-format-3.tar.xz");
        assertThat(Commands.run(directory, Duration.ofSeconds(30), List.of("tar", "xJf", archive.toString())).exit())
                .isZero();

        try (var store = new DurableAcceptorStore(directory, "orders", 1, new StorageId(1, 99), new Random(1), -1)) {
            assertThat(store.recover().inMemory()).isEqualTo(new AcceptorRecovery(OWN, List.of(OTHER), new LogId(77),
                    PROMISED, 40, LongStream.rangeClosed(41, 100).mapToObj(AcceptorFormatTests::vote).toList(), false,
                    45, memberships()));
        }
    }

    private static AcceptedEntry vote(long instance) {
        return instance == 50 ? new AcceptedEntry(instance, LATER, Bytes.EMPTY)
                : new AcceptedEntry(instance, EARLIER, Bytes.ofUtf8(("batch " + instance).repeat(1_000)));
    }

    private static Memberships memberships() {
        List<Member> acceptors = List.of(Member.of(0).withStorageId(OTHER), Member.of(1).withStorageId(OWN));
        List<Member> others = List.of(Member.of(0));
        return new Memberships(new LogId(77), LogId.UNKNOWN,
                new Membership(1, 7, false, Quorums.majority(2), 1, acceptors, others, others), 1, null, 1);
    }
}
