package io.synod.internal.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.internal.Failure;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.PageLosses;
import io.synod.protocol.stream.PageLosses.Erasures;
import io.synod.read.LogPage;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogPagesTests {

    private static final LogId LOG = new LogId(7);

    private final LogFeed.Consumer consumer = new LogFeed.Consumer() {
        @Override
        public void value(long instance, int index, ByteBuffer value) {}

        @Override
        public void complete(long next) {}
    };

    private LearnerCalls retainingFrom(long first) {
        LogPage page = new LogPage(LogPosition.atStartOf(10), first, 9, LOG,
                new PageLosses(first > 1, false, Erasures.NONE, Erasures.NONE), 0, ByteBuffer.allocate(1 + Long.BYTES));
        return (LearnerCalls) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {LearnerCalls.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "page" -> LogPage.read(page.toBytes());
                    case "equals" -> System.identityHashCode(self) == System.identityHashCode(arguments[0]);
                    case "hashCode" -> (int) first;
                    default -> "the learner from " + first;
                });
    }

    private static LogPages pagesAt(LearnerCalls... learners) {
        return new LogPages(new Learners(List.of(learners)), List.of("seat"));
    }

    @Test
    void t10AWholeReadGoesToALearnerThatHasItAll() throws Exception {
        assertThat(pagesAt(retainingFrom(5), retainingFrom(1)).readWhole(consumer).isComplete()).isTrue();
        LogPages allCut = pagesAt(retainingFrom(5), retainingFrom(3));
        assertThatThrownBy(() -> allCut.readWhole(consumer)).isInstanceOf(Failure.LogGone.class);
    }
}
