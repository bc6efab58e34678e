package io.synod.cli.log;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OnSignal;
import io.synod.consumer.ConsumerLoop;
import io.synod.consumer.PacedCursor;
import io.synod.internal.Failure;
import io.synod.internal.read.ClaimKeeper;
import io.synod.internal.read.ClaimMachine;
import io.synod.internal.read.ConsumerClient;
import io.synod.internal.read.ConsumerReply;
import io.synod.internal.read.OpenClaims;
import io.synod.internal.read.learner.ConsumerAction;
import io.synod.internal.read.learner.ConsumerView;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.StreamLimits;
import io.synod.submission.outcome.AppendOutcome;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs {@code synod tail --consumer}: prints while this process owns the consumer, and else stands by. */
final class ConsumerTail {

    private static final long LEASE_NANOS = TimeUnit.MILLISECONDS.toNanos(StreamLimits.LEASE_MILLIS_DEFAULT);
    /** A signal ends the run after one read, and a standby should not wait long for that. */
    private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Ends the run. After a {@link CommandFailure} the printer would wait again at each other learner. */
    private static final class Lapsed extends RuntimeException {

        Lapsed(String message) {
            super(message);
        }
    }

    private final StreamClient client;
    private final ConsumerClient consumer;
    private final LearnerFeed feed;
    private final PositionWriter lines;
    private final PrintWriter err;
    private LogPrinter.Options options;

    ConsumerTail(StreamClient client, ConsumerClient consumer, LearnerFeed feed, LogPrinter.Options options,
            PositionWriter lines, PrintWriter err) {
        this.client = client;
        this.consumer = consumer;
        this.feed = feed;
        this.options = options;
        this.lines = lines;
        this.err = err;
    }

    /**
     * Prints as {@link LogPrinter#run} does. A signal has the position stored and the consumer released.
     *
     * @param from where a new consumer begins
     */
    void run(String from) throws IOException, InterruptedException {
        try (OpenClaims claims = new OpenClaims(); OnSignal _ = OnSignal.undo(claims::close)) {
            for (ClaimKeeper former = null;;) {
                ClaimKeeper keeper = new ClaimKeeper(consumer, StreamLimits.LEASE_MILLIS_DEFAULT,
                        ClaimMachine.HUNG_NANOS_DEFAULT, this::tell);
                try (keeper) {
                    claims.add(keeper);
                    standBy(keeper, former != null);
                    if (former != null) {
                        requireNoReset(former.resetSeen(keeper));
                    }
                    if (keeper.isStopping() || printsToTheEnd(keeper, from)) {
                        return;
                    }
                }
                requireNoReset(keeper.resetSeen(null));
                tell("the consumer '" + consumer.name() + "' was taken over, or a value was skipped");
                former = keeper;
            }
        } catch (Lapsed e) {
            throw new CommandFailure(ExitStatus.UNREACHABLE, String.valueOf(e.getMessage()), e);
        } catch (Failure e) {
            throw new CommandFailure(ExitStatus.REFUSED, String.valueOf(e.getMessage()), e);
        }
    }

    private void standBy(ClaimKeeper keeper, boolean wasFenced) throws InterruptedException {
        boolean isStandby = false;
        long servedNanos = System.nanoTime();
        for (ConsumerReply reply = keeper.claim(); reply != null; reply = keeper.claim()) {
            switch (reply) {
                case ConsumerReply.Owned(String why) -> {
                    if (!isStandby) {
                        tell(why + "; standing by");
                    }
                    isStandby = true;
                    servedNanos = System.nanoTime();
                    if (!options.follow() && isOutlasted(keeper)) {
                        throw new CommandFailure(ExitStatus.REFUSED, why + ", which still runs; --follow waits for it");
                    }
                }
                case ConsumerReply.Done _ -> {
                    if (isStandby) {
                        tell("taking over the consumer '" + consumer.name() + "'");
                    }
                }
                case ConsumerReply.Unsupported(String why) when wasFenced -> throw new CommandFailure(
                        ExitStatus.REFUSED, "the consumer '" + consumer.name() + "' has an owner: " + why);
                case ConsumerReply.Unsupported(String why) when keeper.isHeld() ->
                        tell("the consumer '" + consumer.name() + "' runs without an owner: " + why);
                case ConsumerReply other -> {
                    if (!options.follow() && System.nanoTime() - servedNanos > LEASE_NANOS) {
                        throw new CommandFailure(ExitStatus.UNREACHABLE, other.why());
                    }
                }
            }
        }
    }

    private boolean isOutlasted(ClaimKeeper keeper) throws InterruptedException {
        ConsumerReply reply = consumer.call(new ConsumerAction.Read(), ConsumerClient.ANSWER_MAX);
        return reply instanceof ConsumerReply.Done(ConsumerView seen) && seen.leaseMillis() > 0
                && keeper.ask(machine -> machine.isOutlastedBy(seen.leaseMillis()));
    }

    /** Returns false if the claim is lost before the end. */
    private boolean printsToTheEnd(ClaimKeeper keeper, String from) throws IOException, InterruptedException {
        ConsumerView granted = keeper.granted();
        LogPosition stored = granted == null ? client.positionOf(consumer.name()) : granted.position();
        long epoch = keeper.ask(ClaimMachine::epoch);
        feed.restart(stored.isNowhere() ? from : stored.toString(), consumer.name(), epoch);
        try {
            new Run(client.cursor(consumer.name(), stored, epoch), keeper).toTheEnd();
            return true;
        } catch (Failure.Fenced e) {
            feed.feed().close();
            if (options.limit() == 0) {
                throw new CommandFailure(ExitStatus.REFUSED, "nothing was written: the consumer '" + consumer.name()
                        + "' was taken over or moved by another", e);
            }
            return false;
        }
    }

    private void requireNoReset(@Nullable ConsumerView reset) {
        if (reset != null) {
            throw new CommandFailure(ExitStatus.REFUSED, "nothing was written: " + StreamClient.describe(
                    new AppendOutcome.Conflict(true, consumer.name(), LogPosition.NOWHERE, reset.position())));
        }
    }

    private void tell(String news) {
        err.println("synod: " + ControlCharacters.escape(news));
    }

    /** The loop during one claim. A batch is all that one read brings. */
    private final class Run extends ConsumerLoop<LogPosition, LogPrinter.Value> {

        private final LogPrinter printer = new LogPrinter(feed, options, lines, err);
        private final List<LogPrinter.Value> unprinted = new ArrayList<>();
        private final PacedCursor<LogPosition> cursor;
        private final ClaimKeeper keeper;
        private @Nullable LogPosition reached;

        Run(PacedCursor<LogPosition> cursor, ClaimKeeper keeper) {
            super(cursor, last -> new LogPosition(last.instance(), last.index() + 1), at -> at, Integer.MAX_VALUE, 0);
            this.cursor = cursor;
            this.keeper = keeper;
        }

        void toTheEnd() throws IOException, InterruptedException {
            try {
                printer.run(unprinted::add, () -> follow(cursor.stored()));
            } catch (CancellationException _) {
                // A signal has come, and what was printed is still to be stored.
            }
            if (reached != null) {
                cursor.moveTo(reached, false);
            }
        }

        private void requireRunning() {
            keeper.requireNotLost();
            if (keeper.isStopping()) {
                throw new CancellationException();
            }
        }

        @Override
        protected boolean goesOn() {
            return printer.hasMore() || !unprinted.isEmpty();
        }

        @Override
        protected List<LogPrinter.Value> poll(int countMax) throws InterruptedException {
            requireRunning();
            printer.read(WAIT_NANOS);
            return List.copyOf(unprinted);
        }

        @Override
        protected @Nullable LogPosition position() {
            reached = printer.next() == null ? reached : printer.next();
            return reached;
        }

        @Override
        protected boolean awaitHeld() throws InterruptedException {
            if (!keeper.awaitHeld(options.follow() ? Long.MAX_VALUE : LEASE_NANOS)) {
                requireRunning();
                throw new Lapsed(
                        "the lease of the consumer '" + consumer.name() + "' has ended, and no learner renews it");
            }
            return true;
        }

        @Override
        protected void handle(List<LogPrinter.Value> values) {
            LogPrinter.Value first = values.getFirst();
            keeper.onHandling(new LogPosition(first.instance(), first.index()),
                    first.labels().streams().stream().findFirst().orElse(""));
            values.forEach(printer::write);
            printer.flush();
            unprinted.clear();
            options = new LogPrinter.Options(options.end(), printer.left(), options.format(), options.filter());
            keeper.onHandled();
        }
    }
}
