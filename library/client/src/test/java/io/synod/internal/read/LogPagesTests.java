package io.synod.internal.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.internal.Failure;
import io.synod.internal.read.learner.ErasureState;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.LogId;
import io.synod.read.LogPage;
import io.synod.read.ReadStart;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A learner of 0.4.0 does not say what a stream has lost. */
class LogPagesTests {

    private static final LogId LOG = new LogId(7);

    private final LogFeed.Consumer consumer = new LogFeed.Consumer() {
        @Override
        public void value(long instance, int index, ByteBuffer value) {}

        @Override
        public void complete(long next) {}
    };

    private LearnerCalls former(long first, long lastErasure) {
        return (LearnerCalls) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {LearnerCalls.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "page" -> LogPage.read(
                            ByteBuffer.allocate(36).putLong(10).putInt(0).putLong(first).putLong(9)
                                    .putLong(LOG.value()).array());
                    case "erasure" -> new ErasureState(LOG, lastErasure, true, List.of(), null);
                    case "equals" -> System.identityHashCode(self) == System.identityHashCode(arguments[0]);
                    case "hashCode" -> (int) first;
                    default -> "the learner from " + first;
                });
    }

    private static LogPages pagesAt(LearnerCalls... learners) {
        return new LogPages(new Learners(List.of(learners)), List.of("seat"));
    }

    @Test
    void t10WhatTheLogHasLostCountsForEachStream() throws Exception {
        ReadResult cut = pagesAt(former(5, 0)).read(LOG, ReadStart.Edge.EARLIEST, consumer);
        assertThat(List.of(cut.isComplete(), cut.hasOmittedErased())).containsExactly(false, false);
        ReadResult erased = pagesAt(former(1, 8)).read(LOG, ReadStart.Edge.EARLIEST, consumer);
        assertThat(List.of(erased.isComplete(), erased.hasOmittedErased())).containsExactly(true, true);
    }

    @Test
    void t10AWholeReadGoesToALearnerThatHasItAll() throws Exception {
        assertThat(pagesAt(former(5, 0), former(1, 0)).readWhole(consumer).isComplete()).isTrue();
        LogPages allCut = pagesAt(former(5, 0), former(3, 0));
        assertThatThrownBy(() -> allCut.readWhole(consumer)).isInstanceOf(Failure.LogGone.class);
    }
}
