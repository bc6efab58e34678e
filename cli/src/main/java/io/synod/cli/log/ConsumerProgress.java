package io.synod.cli.log;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.internal.read.ClaimKeeper;
import io.synod.internal.read.ClaimMachine;
import io.synod.internal.read.learner.ConsumerView;
import io.synod.protocol.LogPosition;
import io.synod.submission.ConsumerPace;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;

/** Keeps the position of {@code synod tail --consumer} in the log, during one claim. One thread uses it. */
final class ConsumerProgress implements LogPrinter.Progress {

    private static final long MOVE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Ends the run. After a {@link CommandFailure} the printer would wait again at each other learner. */
    static final class Lapsed extends RuntimeException {

        private static final long serialVersionUID = 1L;

        Lapsed(String message) {
            super(message);
        }
    }

    private final StreamClient client;
    private final String name;
    private final ClaimKeeper keeper;
    private final long lapseNanosMax;
    private LogPosition stored;
    private LogPosition reached = LogPosition.NOWHERE;
    private boolean hasPrinted;
    private long movedNanos = System.nanoTime();
    private final ConsumerPace pace = new ConsumerPace(movedNanos);

    /** @param lapseNanosMax how long to wait for the renewal of a lease that has lapsed */
    ConsumerProgress(StreamClient client, String name, ClaimKeeper keeper, long lapseNanosMax)
            throws InterruptedException {
        this.client = client;
        this.name = name;
        this.keeper = keeper;
        this.lapseNanosMax = lapseNanosMax;
        ConsumerView granted = keeper.granted();
        this.stored = granted == null ? client.positionOf(name) : granted.position();
    }

    /** Returns where the consumer reads on, as {@code --from} says it. */
    String from(String ifNew) {
        return stored.isNowhere() ? ifNew : stored.toString();
    }

    long epoch() {
        return keeper.ask(ClaimMachine::epoch);
    }

    /** A signal ends the run after one read, and a standby should not wait long for that. */
    @Override
    public long waitNanos() {
        return WAIT_NANOS;
    }

    @Override
    public void requireRunning() {
        keeper.requireNotLost();
        if (keeper.isStopping()) {
            throw new CancellationException();
        }
    }

    @Override
    public void printing(LogPosition first, List<String> streams) {
        try {
            if (!keeper.awaitHeld(lapseNanosMax)) {
                requireRunning();
                throw new Lapsed("the lease of the consumer '" + name + "' has ended, and no learner renews it");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitStatus.INTERRUPTED, "interrupted", e);
        }
        keeper.onHandling(first, streams.isEmpty() ? "" : streams.getFirst());
    }

    @Override
    public void reached(LogPosition next, boolean printed) throws InterruptedException {
        keeper.onHandled();
        reached = next;
        hasPrinted |= printed;
        long nowNanos = System.nanoTime();
        if (hasPrinted || stored.isNowhere() ? nowNanos - movedNanos > MOVE_NANOS
                : pace.isIdleMoveDue(next.instance() - stored.instance(), nowNanos)) {
            store();
        }
    }

    void store() throws InterruptedException {
        if (stored.isBefore(reached)) {
            client.move(name, stored, reached, epoch());
            stored = reached;
        }
        movedNanos = System.nanoTime();
        pace.moved(!hasPrinted, movedNanos);
        hasPrinted = false;
    }
}
