package io.synod.simulation.owner;

import io.synod.simulation.call.Application;
import io.synod.simulation.call.ClientHost;
import io.synod.simulation.random.SeededRandom;
import org.jspecify.annotations.Nullable;

/** One instance of an application, which is killed, stopped and paused at random, and is always started again. */
final class OwnerProcess implements Application {

    private static final long FAULT_NANOS_MEAN = 4 * OwnedConsumer.SECOND;
    private static final long RESTART_NANOS_MEAN = OwnedConsumer.SECOND / 3;

    private final OwnedConsumer consumer;
    private final ClientHost host;
    private final SeededRandom random;
    /** So many of the starts are of a release that knows no epochs. */
    private final double releasedShare;
    private @Nullable OwnerRun run;

    OwnerProcess(OwnedConsumer consumer, ClientHost host, SeededRandom random) {
        this.consumer = consumer;
        this.host = host;
        this.random = random;
        this.releasedShare = random.pick(0.0, 0.0, 0.5);
    }

    @Override
    public void started() {
        runLater();
        host.repeat(FAULT_NANOS_MEAN, random, this::strike);
    }

    private void runLater() {
        run = null;
        host.after(1 + random.exponential(RESTART_NANOS_MEAN), () -> {
            if (!host.isResting()) {
                run = new OwnerRun(consumer, host, random, random.pick(1_000, 1_000, 3_000), true, this::runLater);
                run.start(!random.chance(releasedShare));
            }
        });
    }

    private void strike() {
        if (run != null) {
            switch (random.between(0, 3)) {
                case 0 -> {
                    run.kill();
                    runLater();
                }
                case 1 -> run.stop();
                default -> run.pause(random.between(OwnedConsumer.SECOND / 2, 4 * OwnedConsumer.SECOND));
            }
        }
    }

    @Override
    public void down() {
        if (run != null) {
            run.kill();
            run = null;
        }
    }

    /** {@link LastOwners} must get the consumer in whatever state this leaves it. */
    @Override
    public void rest() {
        down();
    }
}
