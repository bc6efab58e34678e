package io.synod.submission;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.client.output.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class RequestBatcherTests {

    private static final Bytes OPENER = Bytes.ofUtf8("begins the first turn");
    private static final List<Bytes> CROWD = List.of(Bytes.ofUtf8("a"), Bytes.ofUtf8("b"));

    private record Submitted(List<Bytes> values, @Nullable List<Bytes> keys, Submissions.Outcomes outcomes) {}

    private final BlockingQueue<Submitted> submitted = new LinkedBlockingQueue<>();
    private final List<CompletableFuture<ValueOutcome>> outcomes = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong(TimeUnit.HOURS.toNanos(1));
    private final RequestBatcher posted = new RequestBatcher(this::submit, TimeUnit.HOURS.toMillis(1), nanos::get);

    private void submit(List<Bytes> values, @Nullable List<Bytes> keys, Submissions.Outcomes told) {
        if (values.contains(OPENER)) {
            CROWD.forEach(value -> outcomes.add(posted.submit(value, null)));
            told.accept(0, 1, decided(0));
        } else {
            submitted.add(new Submitted(values, keys, told));
        }
    }

    private static ValueOutcome decided(int index) {
        return new ValueOutcome.Decided(new LogId(1), 42, index);
    }

    @BeforeEach
    void crowd() {
        for (int i = 0; i < RequestBatcher.AT_ONCE_MAX; i++) {
            assertThat(posted.submit(Bytes.ofUtf8("early"), null)).isNotDone();
            assertThat(submitted.poll()).as("submitted at once").isNotNull();
        }
        assertThat(posted.submit(OPENER, null)).isDone();
    }

    @Test
    void valuesThatComeDuringATurnGoTogetherAndEachHasItsPlace() throws Exception {
        Submitted turn = submitted.take();
        assertThat(turn.values()).isEqualTo(CROWD);
        turn.outcomes().accept(0, 2, decided(7));
        assertThat(outcomes).map(CompletableFuture::join).containsExactly(decided(7), decided(8));
    }

    @Test
    void theNextTurnWaitsForAsManyRequestsAsWereAnswered() throws Exception {
        Submitted turn = submitted.take();
        List<Bytes> next = List.of(Bytes.ofUtf8("meanwhile"), Bytes.ofUtf8("a again"), Bytes.ofUtf8("b again"));
        outcomes.add(posted.submit(next.get(0), null));
        var _ = outcomes.getFirst().thenRun(() -> outcomes.add(posted.submit(next.get(1), null)));
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
        turn.outcomes().accept(0, 2, decided(7));
        assertThat(outcomes.subList(0, 2)).as("answers do not wait").allMatch(CompletableFuture::isDone);

        assertThat(submitted.poll(100, TimeUnit.MILLISECONDS)).isNull();
        outcomes.add(posted.submit(next.get(2), null));
        assertThat(submitted.take().values()).isEqualTo(next);
    }

    @Test
    void requestsThatDoNotComeAreAwaitedNoLongerThanTheTurnTook() throws Exception {
        Submitted turn = submitted.take();
        Bytes meanwhile = Bytes.ofUtf8("meanwhile");
        outcomes.add(posted.submit(meanwhile, null));
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(1));
        turn.outcomes().accept(0, 2, decided(7));
        assertThat(submitted.take().values()).containsExactly(meanwhile);
    }

    @Test
    void nobodyWaitsForTheSenderOfASingleValue() throws Exception {
        submitted.take().outcomes().accept(0, 2, decided(7));
        outcomes.add(posted.submit(Bytes.ofUtf8("single"), null));
        Submitted turn = submitted.take();
        Bytes meanwhile = Bytes.ofUtf8("meanwhile");
        outcomes.add(posted.submit(meanwhile, null));
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
        turn.outcomes().accept(0, 1, decided(9));
        assertThat(submitted.take().values()).containsExactly(meanwhile);
    }

    @Test
    void withoutRoomForAllEachIsTriedAlone() throws Exception {
        submitted.take().outcomes().accept(0, 2, new ValueOutcome.Refused(RefusalReason.QUEUE_FULL));
        submitted.take().outcomes().accept(0, 1, decided(3));
        submitted.take().outcomes().accept(0, 1, new ValueOutcome.Refused(RefusalReason.QUEUE_FULL));
        assertThat(outcomes).map(CompletableFuture::join).containsExactly(decided(3),
                new ValueOutcome.Refused(RefusalReason.QUEUE_FULL));
    }

    @Test
    void aValueKeepsItsKeyInACrowd() throws Exception {
        assertThat(submitted.take().keys()).isNull();
        assertThat(posted.submit(Bytes.ofUtf8("keyed"), Bytes.ofUtf8("key"))).isNotDone();
        assertThat(submitted.remove().keys()).containsExactly(Bytes.ofUtf8("key"));
    }
}
