package io.synod.cli.log;

import io.synod.protocol.stream.Place;
import java.util.concurrent.TimeUnit;

/** Keeps the position of {@code synod tail --consumer} in the log. One thread uses it. */
final class ConsumerProgress implements LogPrinter.Progress {

    private static final long MOVE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Each move is an instance itself, so a consumer that has printed nothing moves only past this many. */
    private static final long IDLE_INSTANCES = 64;

    /** After this time it moves anyway, so that retention by age does not pass it on a quiet log. */
    private static final long IDLE_NANOS = TimeUnit.HOURS.toNanos(1);

    private final StreamClient client;
    private final String name;
    private Place stored;
    private Place reached = Place.NOWHERE;
    private boolean hasPrinted;
    private long movedNanos = System.nanoTime();

    ConsumerProgress(StreamClient client, String name) throws InterruptedException {
        this.client = client;
        this.name = name;
        this.stored = client.positionOf(name);
    }

    /** Returns where the consumer reads on, as {@code --from} says it. */
    String from(String ifNew) {
        return stored.isNowhere() ? ifNew : stored.toString();
    }

    @Override
    public void reached(Place next, boolean printed) throws InterruptedException {
        reached = next;
        hasPrinted |= printed;
        boolean isWorthIt = hasPrinted || stored.isNowhere() || next.instance() - stored.instance() > IDLE_INSTANCES;
        if (System.nanoTime() - movedNanos > (isWorthIt ? MOVE_NANOS : IDLE_NANOS)) {
            store();
        }
    }

    void store() throws InterruptedException {
        if (stored.isBefore(reached)) {
            client.move(name, stored, reached);
            stored = reached;
        }
        hasPrinted = false;
        movedNanos = System.nanoTime();
    }
}
