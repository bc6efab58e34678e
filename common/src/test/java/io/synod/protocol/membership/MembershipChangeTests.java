package io.synod.protocol.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Ids;
import io.synod.protocol.NodeId;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.MembershipChange.Place;
import io.synod.protocol.membership.MembershipChange.RefusedException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class MembershipChangeTests {

    private static final Membership PRESENT = Membership
            .configured(1, new ClusterLayout(3, 1, 2, false), Quorums.majority(3), 2)
            .formed(List.of(store(0), store(1), store(2)));

    private static StorageId store(int acceptor) {
        return new StorageId(1, 100 + acceptor);
    }

    private static MembershipChange change(List<String> put, String... removed) {
        return MembershipChange.of(put.stream().map(text -> new Place(NodeId.parse(text.split("=")[0]),
                text.contains("=") ? text.split("=")[1] : "", "")).toList(),
                Arrays.stream(removed).map(NodeId::parse).toList());
    }

    private static Membership after(MembershipChange change) throws RefusedException {
        return change.after(PRESENT, acceptor -> acceptor == 9 ? StorageId.UNKNOWN : store(acceptor));
    }

    @Test
    void oneIsExchangedForAnotherAndQuorumsStayMajorities() throws RefusedException {
        Membership next = after(change(List.of("acceptor-4=10.0.0.9:7700", "acceptor-5=10.0.0.8:7700"), "acceptor-1"));

        assertThat(next.number()).isEqualTo(2);
        assertThat(next.layout().acceptorIds()).isEqualTo(Ids.of(List.of(0, 2, 4, 5)));
        assertThat(next.quorums()).isEqualTo(Quorums.majority(4));
        assertThat(next.acceptors().get(2)).isEqualTo(new Member(4, store(4), "10.0.0.9:7700", ""));
    }

    @Test
    void whoIsPutWithoutAnAddressStaysWhereItIs() throws RefusedException {
        Membership moved = after(change(List.of("learner-1=10.0.0.9:7801")));
        Membership next = change(List.of("learner-1", "learner-2=10.0.0.7:7802")).after(moved, _ -> StorageId.UNKNOWN);
        assertThat(next.learners()).extracting(Member::address).containsExactly("", "10.0.0.9:7801", "10.0.0.7:7802");
        assertThat(next.trimQuorum()).isEqualTo(2);
    }

    @Test
    void anAcceptorThatAnEarlierBuildLetRejoinStaysWithTheStoreThatItHasNow() throws RefusedException {
        StorageId rejoined = new StorageId(2, 9);
        Membership next = change(List.of("learner-2=h:1")).after(PRESENT, id -> id == 1 ? rejoined : store(id));
        assertThat(next.storageIds()).containsExactly(store(0), rejoined, store(2));
        assertThat(change(List.of("learner-2=h:1")).after(PRESENT, id -> id == 1 ? StorageId.UNKNOWN : store(id))
                .storageIds()).containsExactly(store(0), store(1), store(2));
    }

    @Test
    void untilMembersChangeEachNodeHasItsOwnListOfProposersAndLearners() {
        Membership own = PRESENT.withOwn(new ClusterLayout(4, 2, 3, false));
        assertThat(own.layout()).isEqualTo(new ClusterLayout(3, 2, 3, false));
        assertThat(own.trimQuorum()).isEqualTo(2);
        assertThat(own.numbered(2).withOwn(new ClusterLayout(3, 1, 1, false))).isEqualTo(own.numbered(2));
    }

    @Test
    void whatCannotBeIsRefusedWithTheReason() {
        refused(change(List.of("acceptor-9=h:1")), "acceptor-9 is not heard at h:1");
        refused(change(List.of(), "acceptor-5"), "acceptor-5 is no member");
        refused(change(List.of(), "proposer-0"), "must stay");
        refused(change(List.of("replica-3=h:1")), "the cluster has no replicas");
        refused(change(List.of("acceptor-1")), "nothing would change");
        refused(change(List.of("acceptor-31=h:1")), "ids of acceptors are below 31");
        refused(new MembershipChange(List.of(), List.of(NodeId.parse("acceptor-0")), 1, 1, null),
                "need not meet");
        refused(new MembershipChange(List.of(), List.of(), null, null, 0), "never falls");
    }

    /** Otherwise the others would change in the belief that it is there again. */
    @Test
    void anAcceptorThatLostItsStoreIsNotPutWithTheStoreThatItLost() {
        refused(change(List.of("acceptor-1"), "acceptor-2"),
                "acceptor-1 is a member, with the store that it was heard with last");
    }

    private static void refused(MembershipChange change, String why) {
        assertThatThrownBy(() -> after(change)).isInstanceOf(RefusedException.class).hasMessageContaining(why);
    }

    @Test
    void aNodeIsReadInAnyLetterCase() {
        assertThat(NodeId.parse(" Acceptor-3")).isEqualTo(PRESENT.layout().acceptor(3));
        for (String wrong : List.of("acceptor", "acceptor-", "acceptor-100", "client-0", "king-1", "")) {
            assertThatThrownBy(() -> NodeId.parse(wrong)).hasMessageContaining("such as acceptor-3");
        }
    }
}
