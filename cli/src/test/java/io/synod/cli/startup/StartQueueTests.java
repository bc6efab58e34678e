package io.synod.cli.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cli.cluster.ServiceName;
import io.synod.protocol.NodeType;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartQueueTests {

    private static final ServiceName FIRST = new ServiceName(NodeType.ACCEPTOR, 0);
    private static final ServiceName SECOND = new ServiceName(NodeType.ACCEPTOR, 1);
    private static final ServiceName THIRD = new ServiceName(NodeType.PROPOSER, 0);
    private static final List<ServiceName> ALL = List.of(FIRST, SECOND, THIRD);

    @Test
    void theNextServiceStartsWhenOneIsReady() {
        StartQueue queue = new StartQueue(ALL, 2);
        assertThat(queue.takeDue(0)).containsExactly(FIRST, SECOND);
        assertThat(queue.takeDue(1)).isEmpty();
        assertThat(queue.unready()).isEqualTo(ALL);

        queue.ready(SECOND);
        assertThat(queue.takeDue(2)).containsExactly(THIRD);
        assertThat(queue.starting()).containsExactly(FIRST, THIRD);
        queue.ready(FIRST);
        queue.ready(THIRD);
        assertThat(queue.unready()).isEmpty();
    }

    @Test
    void aServiceThatIsNeverReadyHoldsTheOthersUpForOneTurn() {
        StartQueue queue = new StartQueue(ALL, 1);
        assertThat(queue.takeDue(0)).containsExactly(FIRST);
        assertThat(queue.takeDue(StartQueue.TURN_NANOS - 1)).isEmpty();
        assertThat(queue.takeDue(StartQueue.TURN_NANOS)).containsExactly(SECOND);
        assertThat(queue.starting()).containsExactly(FIRST, SECOND);
    }

    @Test
    void learnersStartBeforeAcceptors() {
        ServiceName learner = new ServiceName(NodeType.LEARNER, 0);
        assertThat(new StartQueue(List.of(FIRST, SECOND, learner), 2).takeDue(0)).containsExactly(learner, FIRST);
    }

    @Test
    void withEnoughProcessorsAllStartAtOnce() {
        assertThat(new StartQueue(ALL, 16).takeDue(0)).isEqualTo(ALL);
    }
}
