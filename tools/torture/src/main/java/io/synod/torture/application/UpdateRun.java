package io.synod.torture.application;

import io.synod.Append;
import io.synod.History;
import io.synod.LogStream;
import io.synod.Position;
import io.synod.torture.application.StreamCalls.Decision;
import io.synod.torture.application.StreamCalls.Form;
import io.synod.torture.application.StreamCalls.Step;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/** One call of {@link LogStream#update} on a thread of its own, whose function waits until it is told its decision. */
final class UpdateRun implements AutoCloseable {

    private record Order(Decision decision, String id) {}

    private static final class Declined extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final BlockingQueue<Step> steps = new LinkedBlockingQueue<>();
    private final BlockingQueue<Order> orders = new LinkedBlockingQueue<>();
    private final Thread thread;
    /** Only the run's thread uses this field. */
    private @Nullable Decision last;

    UpdateRun(LogStream<String> streams, Form form, Mark from) {
        thread = Thread.ofPlatform().daemon().name("torture-update")
                .start(() -> steps.add(new Step(null, run(streams, form, from))));
    }

    Step next() throws InterruptedException {
        return steps.take();
    }

    void decide(Decision decision, String id) {
        orders.add(new Order(decision, id));
    }

    private @Nullable Outcome run(LogStream<String> streams, Form form, Mark from) {
        try {
            Optional<Position> position = switch (form) {
                case WHOLE -> streams.update(history -> ask(history, LocalApplication.seenOf(history, true)));
                case RETAINED -> streams.updateRetained(
                        history -> ask(history, LocalApplication.seenOf(history, history.isComplete())));
                case FROM_POSITION -> streams.update(LocalApplication.positionOf(from),
                        history -> ask(history, new StreamCalls.Seen(from, LocalApplication.pageOf(history))));
            };
            return position.isPresent() ? endedAs(Decision.APPEND, LocalApplication.acknowledgedAt(position.get()))
                    : endedAs(Decision.NOTHING, null);
        } catch (Declined _) {
            return endedAs(Decision.THROW, null);
        } catch (RuntimeException e) {
            return LibraryFailures.ofUpdate(e);
        }
    }

    private @Nullable Outcome endedAs(Decision shown, @Nullable Outcome outcome) {
        return shown == last ? outcome : Outcome.failed(Outcome.Kind.WRONG,
                "an update has ended as after the decision " + shown + ", and its last decision was " + last);
    }

    private Append<String> ask(History<String> history, StreamCalls.Seen seen) {
        // The checker knows which values are erased, so the function may decide on what is left.
        var _ = history.hasErased();
        steps.add(new Step(seen, null));
        try {
            Order order = orders.take();
            last = order.decision;
            return switch (order.decision) {
                case APPEND -> Append.of(Payload.of(order.id));
                case NOTHING -> Append.empty();
                case THROW -> throw new Declined();
            };
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the run was closed");
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
