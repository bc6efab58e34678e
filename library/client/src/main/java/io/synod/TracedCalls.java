package io.synod;

import io.synod.internal.read.learner.ValueLimit;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.TraceContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs the appends and handlers of one {@link Synod} through its {@link Tracing}, if it has one. Thread-safe. */
final class TracedCalls {

    /** Submits an append that is encoded already. */
    interface Attempt {
        CompletableFuture<Position> submit(@Nullable TraceContext trace);
    }

    private static final System.Logger LOGGER = System.getLogger(Tracing.class.getName());

    private volatile @Nullable Tracing tracing;

    void set(Tracing given) {
        tracing = given;
    }

    /** Returns null if the append is not traced. */
    Tracing.@Nullable Span start(Append<?> append) {
        Tracing chosen = append.tracing != null ? append.tracing : tracing;
        if (chosen == null || append.values.isEmpty()) {
            return null;
        }
        Labels first = append.values.getFirst().labels();
        return append.isLoneValue() && first.isEmpty() ? null : chosen.startAppend(first.streams());
    }

    /** Makes an append, and ends its span before the caller learns the outcome through {@code position}. */
    static CompletableFuture<Position> within(Tracing.Span span, Attempt attempt, ValueLimit limit,
            CompletableFuture<Position> position) {
        TraceContext trace = contextOf(span);
        CompletableFuture<Position> outcome;
        try {
            outcome = attempt.submit(trace).exceptionallyCompose(failure -> {
                if (trace == null || !mayBeDueToTrace(failure)) {
                    return CompletableFuture.failedFuture(failure);
                }
                limit.doubt();
                return attempt.submit(null);
            });
        } catch (RuntimeException e) {
            end(span, e);
            throw e;
        }
        // A dependent future would hand the caller's callbacks a wrapped exception, unlike an append without a trace.
        var unused = outcome.whenComplete((at, wrapped) -> {
            Throwable failure = wrapped instanceof CompletionException ? wrapped.getCause() : wrapped;
            end(span, failure);
            if (failure == null) {
                position.complete(at);
            } else {
                position.completeExceptionally(failure);
            }
        });
        return position;
    }

    static @Nullable TraceContext contextOf(Tracing.Span span) {
        return TraceContext.of(span.headers().get(TraceContext.PARENT), span.headers().get(TraceContext.STATE));
    }

    /** The cluster may have lowered its limit, and a key from below level 4 matches only the same bytes. */
    private static boolean mayBeDueToTrace(Throwable failure) {
        return failure instanceof RefusedException refused && (refused.reason() == RefusedException.Reason.TOO_LARGE
                || refused.reason() == RefusedException.Reason.KEY_OF_ANOTHER_VALUE);
    }

    static void end(Tracing.Span span, @Nullable Throwable failure) {
        try {
            span.end().accept(failure);
        } catch (Throwable e) {
            LOGGER.log(System.Logger.Level.WARNING, "the tracer has failed at the end of an append", e);
        }
    }

    /** Calls a consumer's handler, and returns its result as a part of the same trace. */
    <T> @Nullable Append<? extends T> handle(String consumer, StreamEntry<T> entry,
            Function<? super StreamEntry<T>, ? extends @Nullable Append<? extends T>> handler) {
        Tracing present = tracing;
        if (present == null) {
            return handler.apply(entry);
        }
        AtomicReference<@Nullable Append<? extends T>> returned = new AtomicReference<>();
        Tracing ofResult = present.handle(consumer, entry, () -> returned.set(handler.apply(entry)));
        Append<? extends T> result = returned.get();
        return result == null || result.tracing != null ? result : result.tracedBy(ofResult);
    }
}
