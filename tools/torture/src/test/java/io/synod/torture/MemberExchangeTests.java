package io.synod.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cli.cluster.ServiceName;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.protocol.NodeType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberExchangeTests {

    private static final ServiceName FIRST = new ServiceName(NodeType.ACCEPTOR, 1);
    private static final ServiceName OTHER = new ServiceName(NodeType.ACCEPTOR, 3);

    private final List<String> seen = new ArrayList<>();
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private boolean refuses;
    private final MemberExchange members = new MemberExchange(new MemberExchange.Site() {
        private int membership = 1;

        @Override
        public void start(ServiceName service) {
            seen.add("start " + service);
        }

        @Override
        public int change(ServiceName service, boolean member) {
            if (refuses) {
                throw new CommandFailure(ExitStatus.REFUSED, "no proposer leads");
            }
            seen.add((member ? "add " : "remove ") + service);
            return ++membership;
        }

        @Override
        public void switchOff(ServiceName service, int membership) {
            seen.add("switch off " + service + " at " + membership);
        }
    }, waiting::add);

    /** The cluster answers what it was asked last. */
    private String answer() {
        waiting.remove().run();
        return members.look();
    }

    @Test
    void whoLeavesIsSwitchedOffOnlyWhenItsSuccessorIsInAndTheClusterLetItGo() {
        members.replace(FIRST, OTHER);
        assertThat(members.look()).isEmpty();
        assertThat(members.look()).isEmpty();
        assertThat(seen).containsExactly("start acceptor-3");
        assertThat(members.isMoving(OTHER)).isTrue();

        assertThat(answer()).isEqualTo("acceptor-3 is a member");
        assertThat(seen).containsExactly("start acceptor-3", "add acceptor-3");
        assertThat(members.isMoving(FIRST)).isTrue();
        assertThat(members.isIdle()).isFalse();

        assertThat(answer()).isEqualTo("acceptor-1 is removed, and switched off");
        assertThat(seen).endsWith("remove acceptor-1", "switch off acceptor-1 at 3");
        assertThat(members.isIdle()).isTrue();
        assertThat(members.changes()).isEqualTo(2);
    }

    @Test
    void aChangeThatFailsIsTriedAgainAndNobodyIsSwitchedOffMeanwhile() {
        members.replace(FIRST, OTHER);
        members.look();
        answer();
        refuses = true;
        assertThat(answer()).isEmpty();
        assertThat(members.unfinished()).isEqualTo("remove acceptor-1: no proposer leads");
        assertThat(seen).containsExactly("start acceptor-3", "add acceptor-3");

        refuses = false;
        answer();
        assertThat(seen).endsWith("remove acceptor-1", "switch off acceptor-1 at 3");
        assertThat(members.unfinished()).isEmpty();
    }

    @Test
    void anAcceptorThatLostItsStoreIsAddedBeforeOthersComeAndGoButNotInTheMiddleOfAChange() {
        members.replace(FIRST, OTHER);
        members.look();
        ServiceName lost = new ServiceName(NodeType.ACCEPTOR, 0);
        members.addAgain(lost);
        members.addAgain(lost);
        answer();
        answer();
        answer();
        assertThat(seen).containsExactly("start acceptor-3", "add acceptor-3", "start acceptor-0", "add acceptor-0",
                "remove acceptor-1", "switch off acceptor-1 at 4");
        assertThat(members.isIdle()).isTrue();
    }
}
