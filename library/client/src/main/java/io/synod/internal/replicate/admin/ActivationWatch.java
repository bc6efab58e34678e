package io.synod.internal.replicate.admin;

import io.synod.client.output.RefusalReason;
import io.synod.internal.Failure;
import io.synod.internal.read.LogFeed;
import io.synod.internal.replicate.copy.Rollout;
import io.synod.internal.replicate.notice.MachineEntry;
import io.synod.internal.replicate.notice.Notice.ActivationAnswer;
import io.synod.internal.state.format.StateReader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads the copies' answers to an operator's request for an activation from the log. */
final class ActivationWatch implements LogFeed.Consumer {

    private static final long READ_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final Duration FIRST_ANSWER_MAX = Duration.ofSeconds(15);

    /** The trial of a large state's migration takes a while. */
    private static final Duration OUTCOME_MAX = Duration.ofMinutes(5);

    private final String name;
    private final MachineEntry layout;
    private final long operator;
    private long endNanos = System.nanoTime() + FIRST_ANSWER_MAX.toNanos();
    private @Nullable ActivationAnswer active;
    private @Nullable ActivationAnswer offer;
    private @Nullable ActivationAnswer outcome;

    ActivationWatch(String name, long operator) {
        this.name = name;
        this.layout = new MachineEntry(name);
        this.operator = operator;
    }

    /**
     * Reads a feed that begins at the request until the outcome is known.
     *
     * @throws Failure if the version is not activated, or nobody says whether it is
     */
    ObjectAdmin.Activated await(LogFeed feed) throws InterruptedException {
        while (outcome == null && System.nanoTime() - endNanos < 0) {
            feed.read(READ_NANOS, this);
        }
        if (offer == null && active != null) {
            return new ObjectAdmin.Activated(active.version(), false);
        }
        if (offer == null) {
            throw new Failure.OutcomeUnknown("no copy of '" + name + "' has answered within "
                    + FIRST_ANSWER_MAX.toSeconds() + " s. Only a running copy can activate its version");
        }
        if (outcome == null) {
            throw new Failure.OutcomeUnknown(offer.text() + " has begun to activate version " + offer.version()
                    + ", and has not finished within " + OUTCOME_MAX.toMinutes() + " minutes");
        }
        return switch (outcome.kind()) {
            case REFUSED -> throw new Failure.Refused(RefusalReason.MALFORMED, outcome.text());
            case UNKNOWN -> throw new Failure.OutcomeUnknown(outcome.text());
            default -> new ObjectAdmin.Activated(offer.version(), true);
        };
    }

    @Override
    public void value(long instance, int index, ByteBuffer value) {
        StateReader in = layout.read(value);
        if (in == null) {
            return;
        }
        var unusedSender = in.readLong();
        if (in.readLong() == MachineEntry.NOTICE && layout.readNotice(value, in) instanceof ActivationAnswer answer
                && answer.operator() == operator) {
            take(answer);
        }
    }

    private void take(ActivationAnswer answer) {
        switch (answer.kind()) {
            case ACTIVE -> {
                if (active == null && offer == null) {
                    // A copy with newer code may answer a little later.
                    endNanos = System.nanoTime() + Rollout.OBJECTIONS_NANOS;
                }
                active = answer;
            }
            case OFFER -> {
                if (offer == null) {
                    offer = answer;
                    endNanos = System.nanoTime() + OUTCOME_MAX.toNanos();
                }
            }
            case ACTIVATED, REFUSED, UNKNOWN -> outcome = answer;
        }
    }
}
