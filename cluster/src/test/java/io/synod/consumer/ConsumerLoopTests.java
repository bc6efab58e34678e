package io.synod.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.consumer.LogCursor.Attempt;
import io.synod.consumer.LogCursor.ConditionFailed;
import io.synod.consumer.LogCursor.Elsewhere;
import io.synod.consumer.LogCursor.Unavailable;
import io.synod.consumer.PacedCursor.Timing;
import io.synod.protocol.LogPosition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The log has the values 1 to 8, and each is its own position. */
class ConsumerLoopTests {

    private final RuntimeException failure = new IllegalStateException("bad");
    private final ArrayDeque<Attempt> answers = new ArrayDeque<>();
    private final List<String> moves = new ArrayList<>();
    private final List<Long> pausesMillis = new ArrayList<>();
    private final List<Integer> warnedAfter = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();
    private Cursor cursor = new Cursor(Timing.EACH_SECOND);
    private Consumer<List<Integer>> handler = _ -> {};
    private long nowMillis;
    private boolean hasResult;
    private boolean isStopping;

    private final class Cursor extends LogCursor<Integer> {

        Cursor(Timing timing) {
            super(1, LogPosition::atStartOf, timing, () -> TimeUnit.MILLISECONDS.toNanos(nowMillis));
        }

        @Override
        protected boolean hasResult() {
            return hasResult;
        }

        @Override
        protected Attempt append(@Nullable Integer to, boolean withResult) {
            moves.add(stored() + ">" + to + (withResult ? " result" : ""));
            return answers.isEmpty() ? new Moved() : answers.remove();
        }

        @Override
        protected boolean isStopping() {
            return isStopping;
        }

        @Override
        protected void pause(long nanos) {
            pausesMillis.add(TimeUnit.NANOSECONDS.toMillis(nanos));
        }

        @Override
        protected void warn(RuntimeException cause) {
            warnedAfter.add(moves.size());
        }
    }

    private final class Loop extends ConsumerLoop<Integer, Integer> {

        final List<Integer> parked = new ArrayList<>();
        final List<Integer> due = new ArrayList<>();
        private List<Integer> inHandler = List.of();
        private int read = 1;

        Loop(int batchSize, int parkAfter) {
            super(cursor, value -> value + 1, LogPosition::atStartOf, batchSize, parkAfter);
        }

        void run() throws InterruptedException {
            for (int i = 0; i < 20 && goesOn(); i++) {
                try {
                    follow(read);
                } catch (IllegalStateException _) {
                    calls.add("wait " + waitMillisAfter(onFailed(inHandler)));
                }
                cursor.flush();
                read = Objects.requireNonNull(cursor.stored());
            }
        }

        @Override
        protected boolean goesOn() {
            return read <= 8 && !isStopping;
        }

        @Override
        protected List<Integer> poll(int countMax) {
            List<Integer> batch = IntStream.rangeClosed(read, 8).limit(countMax).boxed().toList();
            read += batch.size();
            return batch;
        }

        @Override
        protected Integer position() {
            return read;
        }

        @Override
        protected boolean awaitHeld() {
            return !isStopping;
        }

        @Override
        protected void handle(List<Integer> values) {
            inHandler = values;
            calls.add(values.toString());
            handler.accept(values);
        }

        @Override
        protected boolean isPassed(Integer value) {
            return parked.contains(value);
        }

        @Override
        protected void park(Integer value, int attempts) {
            calls.add("park " + value + " after " + attempts);
            parked.add(value);
        }

        @Override
        protected List<Integer> due() {
            return List.copyOf(due);
        }

        @Override
        protected boolean retry(Integer value) {
            calls.add("retry " + value);
            due.clear();
            return true;
        }
    }

    private void advanceTo(int next) {
        assertThat(cursor.advance(next, () -> {})).isTrue();
    }

    private List<String> movesAt(long millis, int reached, boolean isAtEnd) {
        moves.clear();
        nowMillis = millis;
        cursor.keepUp(reached, isAtEnd);
        return moves;
    }

    @Test
    void aPositionIsStoredOnceASecondAndAnIdleOneNotForASmallLag() {
        advanceTo(2);
        assertThat(movesAt(1_000, 5, true)).isEmpty();
        assertThat(movesAt(1_001, 5, true)).containsExactly("1>5");
        assertThat(movesAt(2_002, 6, true)).isEmpty();
        cursor.flush();
        assertThat(moves).isEmpty();
        assertThat(movesAt(3_002, 100, true)).isEmpty();
        assertThat(movesAt(3_003, 100, true)).containsExactly("5>100");
    }

    @Test
    void movesASecondApartWaitForNoBeat() {
        cursor = new Cursor(Timing.A_SECOND_APART);
        assertThat(movesAt(1_001, 2, true)).isEmpty();
        advanceTo(3);
        assertThat(movesAt(1_002, 3, false)).containsExactly("1>3");
        advanceTo(4);
        assertThat(movesAt(2_002, 4, true)).isEmpty();
    }

    @Test
    void aPromptCursorStoresAtTheEndAndTenTimesASecond() {
        cursor = new Cursor(Timing.PROMPTLY);
        advanceTo(2);
        assertThat(movesAt(100, 3, false)).isEmpty();
        assertThat(movesAt(101, 3, false)).containsExactly("1>2");
        advanceTo(4);
        assertThat(movesAt(102, 5, true)).containsExactly("2>4");
    }

    @Test
    void aConsumerThatStopsStoresOnlyWhatItHasHandled() throws InterruptedException {
        answers.add(new ConditionFailed());
        handler = values -> {
            hasResult = values.contains(2);
            isStopping = hasResult;
        };
        new Loop(1, 0).run();

        assertThat(moves).containsExactly("1>3 result", "1>2");
    }

    @Test
    void aValueWhoseConditionFailsIsHandledAgainAfterGrowingPauses() throws InterruptedException {
        hasResult = true;
        answers.addAll(Collections.nCopies(10, new ConditionFailed()));
        new Loop(1, 0).run();

        assertThat(calls).filteredOn("[1]"::equals).hasSize(11);
        assertThat(pausesMillis).containsExactly(0L, 1L, 3L, 7L, 15L, 31L, 63L, 127L, 200L, 200L);
    }

    @Test
    void aMoveWithAnUnknownOutcomeIsRepeatedAndRecognized() {
        hasResult = true;
        answers.addAll(List.of(new Unavailable(true, failure), new Elsewhere(LogPosition.atStartOf(2), failure)));
        advanceTo(2);
        advanceTo(3);

        assertThat(moves).containsExactly("1>2 result", "1>2 result", "2>3 result");
        assertThat(pausesMillis).containsExactly(200L);
    }

    @Test
    void theRepeatsOfEachMoveAreReportedAtGrowingIntervals() {
        for (int to = 2; to <= 3; to++) {
            moves.clear();
            answers.addAll(Collections.nCopies(10, new Unavailable(true, failure)));
            cursor.moveTo(to, false);
        }
        assertThat(warnedAfter).containsExactly(1, 2, 4, 8, 1, 2, 4, 8);
    }

    @Test
    void aMoveOfAnotherReaderToTheSamePlaceEndsTheRun() {
        answers.addAll(List.of(new Unavailable(false, failure), new Elsewhere(LogPosition.atStartOf(2), failure)));

        assertThatThrownBy(() -> cursor.moveTo(2, false)).isSameAs(failure);
    }

    @Test
    void aFailedBatchIsHalvedUntilItsBadValueIsParked() throws InterruptedException {
        handler = values -> {
            if (values.contains(3)) {
                throw failure;
            }
        };
        new Loop(4, 2).run();

        assertThat(calls).containsExactly("[1, 2, 3, 4]", "wait 0", "[1, 2]", "[3, 4]", "wait 0", "[3]", "wait 100",
                "[3]", "wait 200", "park 3 after 2", "[4, 5, 6, 7]", "[8]");
    }

    @Test
    void aParkedValueIsRetriedOnlyOnceTheCursorHasPassedIt() throws InterruptedException {
        Loop loop = new Loop(3, 1);
        loop.parked.add(4);
        loop.due.add(4);
        loop.run();

        assertThat(calls).containsExactly("[1, 2, 3]", "[5, 6]", "retry 4", "[7, 8]");
    }
}
