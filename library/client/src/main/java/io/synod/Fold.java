package io.synod;

import io.synod.internal.aggregate.KeptState;
import io.synod.internal.aggregate.WrittenKeys;
import io.synod.internal.read.LogFeed;
import io.synod.internal.read.LogPages;
import io.synod.internal.read.ReadResult;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import io.synod.read.LogEnd;
import io.synod.read.ReadStart;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * How the states of an {@link Aggregate} follow from events.
 *
 * @param ifErased null if a stream with erased events is refused
 * @param copy null if states are folded in place
 */
record Fold<S, T>(Supplier<? extends S> initial, @Nullable Supplier<? extends S> ifErased,
        BiFunction<S, AggregateEvent<T>, S> evolve, @Nullable UnaryOperator<S> copy, Codec<T> codec) {

    static final String NO_STATE = "the initial state is null; use an Optional for a stream without a state";

    boolean isInPlace() {
        return copy == null;
    }

    /** Returns what an application's function gets of a state. */
    S handOut(S state) {
        return copy == null ? state : copy.apply(state);
    }

    /** Returns this fold for states that nothing can change, and that therefore need no copies. */
    Fold<S, T> ofImmutables() {
        return new Fold<>(initial, ifErased, evolve, UnaryOperator.identity(), codec);
    }

    S apply(S state, AggregateEvent<T> event) {
        return Objects.requireNonNull(evolve.apply(state, event), "the function that folds an event has returned null");
    }

    /**
     * Folds the events of a read as they come, so that only one page is in memory. If the read breaks off, another
     * thread may go on with it. Not thread-safe.
     */
    static final class Run<S, T> implements LogFeed.Consumer {

        WrittenKeys keys = new WrittenKeys();

        private final Fold<S, T> fold;
        private final String stream;
        private final @Nullable KeptState<S> after;
        private S state;
        private boolean beganErased;
        private boolean hasEvents;
        private @Nullable Exception failure;
        private @Nullable ReadResult soFar;
        private @Nullable LogEnd end;
        private String log = "";
        private long millis;

        /** @param after the state that is continued; null to begin with the initial one */
        Run(Fold<S, T> fold, String stream, @Nullable KeptState<S> after) {
            this.fold = fold;
            this.stream = stream;
            this.after = after;
            this.state = after == null ? Objects.requireNonNull(fold.initial.get(), NO_STATE) : after.state();
        }

        /** Only the end of a read tells whether events were erased, so such a stream may be folded a second time. */
        ReadResult read(LogPages pages, @Nullable LogEnd seen) throws InterruptedException {
            ReadResult result = soFar != null && end != null ? pages.resume(soFar, end, this)
                    : after == null ? pages.read(LogId.UNKNOWN, ReadStart.Edge.EARLIEST, true, seen, this)
                            : pages.readAfter(after.log(), after.readFrom(), false, seen, this);
            if (after != null || beganErased || fold.ifErased == null || !result.hasOmittedErased()) {
                return result;
            }
            state = Objects.requireNonNull(fold.ifErased.get(), NO_STATE);
            keys = new WrittenKeys();
            beganErased = true;
            hasEvents = false;
            failure = null;
            soFar = null;
            return read(pages, seen);
        }

        /** Folds the events of an append as a read would give them. */
        void fold(LogId in, LogPosition first, AtomicAppend append) {
            log(in);
            for (int i = 0; i < append.values().size(); i++) {
                LabeledValue value = Objects.requireNonNull(LabeledValue.of(append.value(i)));
                if (value.labels().streams().contains(stream)) {
                    labeled(first.instance(), first.index() + i, value);
                }
            }
        }

        boolean hasFailed() {
            return failure != null;
        }

        /** Throws what the fold has thrown during a read, which counts only if the read began with the right state. */
        S state() {
            if (failure != null) {
                Update.<RuntimeException>rethrow(failure);
            }
            return state;
        }

        boolean hasEvents() {
            return hasEvents;
        }

        @Override
        public void labeled(long instance, int index, LabeledValue value) {
            LogPosition at = new LogPosition(instance, index);
            if (failure != null) {
                return;
            }
            try {
                Labels labels = value.labels();
                keys.note(labels.headers(), at, millis);
                if (after != null && at.isBefore(after.next())) {
                    return;
                }
                S own = hasEvents ? state : fold.handOut(state);
                hasEvents = true;
                state = fold.apply(own, new AggregateEvent<>(stream, new Position(log, instance, index),
                        labels.streams(), labels.headers(), fold.codec.decode(value.value().toByteArray())));
            } catch (Exception e) {
                // A checked exception from Kotlin must not pass for a read that has broken off between two pages.
                failure = e;
            }
        }

        @Override
        public void paged(ReadResult soFar, LogEnd end) {
            this.soFar = soFar;
            this.end = end;
        }

        @Override
        public void log(LogId of) {
            log = of.toString();
        }

        @Override
        public void time(long millis) {
            this.millis = millis;
        }

        @Override
        public void value(long instance, int index, ByteBuffer value) {
            throw new IllegalStateException("a read of a stream has got a value without streams");
        }
    }
}
