package io.synod.node.connection;

import io.synod.connection.Channel;
import io.synod.connection.SessionMessages;
import io.synod.learner.output.Delivered;
import io.synod.learner.relay.RelayOutput;
import io.synod.learner.relay.RelayedBlock;
import io.synod.learner.relay.SessionClaim;
import io.synod.learner.relay.SessionReport;
import io.synod.node.access.Rights;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.subscription.SubscriptionEnd;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.submission.concurrent.ByteBudget;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Serves the channel of one session: it checks the application's entries, and passes them to the learner's relay. */
final class SessionChannel implements RelayedBlock.Gate {

    /** An application has given its values up by then, so a longer search of the log would serve nobody. */
    private static final long REPLAY_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final Channel channel;
    private final Rights rights;
    private final LearnerPart learner;
    private final int valueBytesMax;
    private final ByteBudget budget;
    private final Executor threads;

    /** The bytes that this channel has taken from the budget, which all sessions of the learner share. */
    private final AtomicLong takenBytes = new AtomicLong();

    SessionChannel(Channel channel, Rights rights, LearnerPart learner, int valueBytesMax, ByteBudget budget,
            Executor threads) {
        this.channel = channel;
        this.rights = rights;
        this.learner = learner;
        this.valueBytesMax = valueBytesMax;
        this.budget = budget;
        this.threads = threads;
    }

    /** Serves the channel until it ends, which this method tells by an exception unless it ends the channel itself. */
    void run() throws IOException, InterruptedException {
        SessionClaim claim = SessionMessages.readClaim(next());
        try {
            rights.requireWriter();
        } catch (ProblemException e) {
            report(new SessionReport(LogId.UNKNOWN, 0,
                    List.of(new SessionReport.Denied(String.valueOf(e.getMessage())))));
            return;
        }
        long number = learner.relays().claim(claim, this::onOutput);
        try {
            while (true) {
                ByteBuffer message = next();
                budget.take(message.remaining());
                takenBytes.addAndGet(message.remaining());
                Bytes entries = Bytes.wrap(message.array(), message.arrayOffset(), message.remaining());
                RelayedBlock block = RelayedBlock.read(entries, valueBytesMax, this);
                if (block == null) {
                    throw new ProtocolException("a message has other entries than the values of one session");
                }
                learner.relays().submit(number, block);
            }
        } finally {
            free(Long.MAX_VALUE);
            learner.relays().release(number);
        }
    }

    private ByteBuffer next() throws IOException, InterruptedException {
        return Objects.requireNonNull(channel.take(Long.MAX_VALUE));
    }

    private void free(long bytes) {
        budget.give(Math.min(bytes, takenBytes.getAndUpdate(taken -> taken - Math.min(bytes, taken))));
    }

    private void onOutput(RelayOutput output) {
        switch (output) {
            case RelayOutput.Reported reported -> {
                free(reported.freedBytes());
                report(reported.report());
            }
            case RelayOutput.ReplayNeeded needed -> threads.execute(() -> replay(needed));
        }
    }

    private void report(SessionReport report) {
        channel.post(SessionMessages.write(report));
        if (report.isLast()) {
            channel.close(Channel.NORMAL, "");
        }
    }

    private void replay(RelayOutput.ReplayNeeded needed) {
        long endNanos = System.nanoTime() + REPLAY_NANOS_MAX;
        try {
            learner.relays().onReplayed(needed.claim(), needed.replay()
                    .run(instance -> channel.isOpen() && System.nanoTime() - endNanos < 0 ? read(instance) : null));
        } catch (InterruptedException | ProblemException e) {
            channel.close(SubscriptionEnd.Kind.SERVICE_STOPS.code(), "this node is stopping");
        }
    }

    private @Nullable Delivered read(long instance) {
        try {
            return learner.log().get(instance);
        } catch (PositionGoneException | RecordDamagedException e) {
            return null;
        }
    }

    @Override
    public @Nullable String whyDenied(Bytes value, boolean hasKey) {
        try {
            rights.requireValue(value, hasKey);
            return null;
        } catch (ProblemException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Override
    public Bytes keyFor(Bytes key, Bytes value) {
        return rights.keyFor(key, value);
    }
}
