package io.synod;

import io.synod.internal.read.LogFeed;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.LabeledValue;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** How the states of an {@link Aggregate} follow from events. */
record Fold<S, T>(S initial, S ifErased, BiFunction<? super S, ? super T, ? extends S> evolve, UnaryOperator<S> copy,
        Codec<T> codec) {

    Fold {
        Objects.requireNonNull(initial, "the initial state is null; use an Optional for a stream without a state");
        Objects.requireNonNull(ifErased, "the state of an erased stream is null");
    }

    /** Folds the events of a read as they come, so that only one page is in memory. Not thread-safe. */
    static final class Run<S, T> implements LogFeed.Consumer {

        private final Fold<S, T> fold;
        private final LogPosition from;
        private S state;
        private boolean hasEvents;
        private @Nullable RuntimeException failure;

        /** @param from the state has all events before this position, and is left unchanged */
        Run(Fold<S, T> fold, S state, LogPosition from) {
            this.fold = fold;
            this.state = state;
            this.from = from;
        }

        void add(Bytes event) {
            S own = hasEvents ? state : fold.copy.apply(state);
            hasEvents = true;
            state = Objects.requireNonNull(fold.evolve.apply(own, fold.codec.decode(event.toByteArray())),
                    "the function that folds an event has returned null");
        }

        /** Throws what the fold has thrown during a read, which counts only if the read began with the right state. */
        S state() {
            if (failure != null) {
                throw failure;
            }
            return state;
        }

        boolean hasEvents() {
            return hasEvents;
        }

        @Override
        public void labeled(long instance, int index, LabeledValue value) {
            try {
                if (failure == null && !new LogPosition(instance, index).isBefore(from)) {
                    add(value.value());
                }
            } catch (RuntimeException e) {
                failure = e;
            }
        }

        @Override
        public void value(long instance, int index, ByteBuffer value) {
            throw new IllegalStateException("a read of a stream has got a value without streams");
        }

        @Override
        public void complete(long next) {
            // Pages have no marks of progress.
        }
    }
}
