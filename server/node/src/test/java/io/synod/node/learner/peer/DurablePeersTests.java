package io.synod.node.learner.peer;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.synod.node.learner.call.ErasureCalls;
import io.synod.protocol.LogId;
import io.synod.runtime.thread.Scheduler;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** E7: a learner without a disk lets the acceptors drop the log only if another learner has stored all of it. */
class DurablePeersTests {

    private static final LogId LOG = new LogId(7);
    private static final URI PEER = URI.create("http://127.0.0.1:1");

    private final PeerAddresses addresses = mock();
    private final PeerSource source = mock();
    private ErasureCalls erasures;

    @BeforeEach
    void connect() throws InterruptedException {
        AtomicLong nanos = new AtomicLong();
        Scheduler scheduler = mock(Scheduler.class, delegatesTo(Scheduler.SYSTEM));
        doAnswer(_ -> nanos.get()).when(scheduler).nanoTime();
        doAnswer(call -> nanos.addAndGet(call.<Duration>getArgument(0).toNanos())).when(scheduler).sleep(any());
        PeerCalls calls = mock();
        when(calls.scheduler()).thenReturn(scheduler);
        when(calls.addresses()).thenReturn(() -> addresses);
        when(calls.at(PEER)).thenReturn(source);
        erasures = new ErasureCalls(mock(), mock(), new DurablePeers(calls), scheduler);
    }

    @Test
    void aLoneLearnerErasesNothing() {
        assertThatThrownBy(() -> erasures.requireDurableLearner(LOG, 9)).hasMessageContaining("no other learner");
    }

    @Test
    void aPeerCountsOnceItHasStoredTheLastInstance() throws Exception {
        when(addresses.members()).thenReturn(List.of(PEER));
        when(source.stored(LOG)).thenReturn(8L, 9L);

        erasures.requireDurableLearner(LOG, 9);
        assertThatThrownBy(() -> erasures.requireDurableLearner(LOG, 10)).hasMessageContaining("instance 9 of 10");
    }
}
