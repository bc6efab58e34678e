package io.synod.node.learner.peer;

import io.synod.protocol.LogId;
import io.synod.submission.concurrent.HedgedCalls;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;

/** Finds out whether another learner has the log on its disk, on behalf of a learner that has no disk. Thread-safe. */
public final class DurablePeers {

    /** A learner that is well stores an instance within this time after another learner has delivered it. */
    private static final long LAG_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final PeerCalls calls;
    private final HedgedCalls hedged;

    public DurablePeers(PeerCalls calls) {
        this.calls = calls;
        this.hedged = new HedgedCalls(calls.scheduler());
    }

    /**
     * Returns as soon as another member has said that its disk has a log up to an instance.
     *
     * @throws IOException if no member says so; the message has the reason of each
     */
    public void requireStored(LogId log, long instance) throws IOException, InterruptedException {
        List<URI> peers = calls.addresses().get().members();
        if (peers.isEmpty()) {
            throw new IOException("there is no other learner");
        }
        StringJoiner reasons = new StringJoiner("; ");
        for (var outcome : hedged.<URI, Long>first(peers, peer -> awaitStored(peer, log, instance))) {
            if (outcome instanceof HedgedCalls.Answered) {
                return;
            }
            if (outcome instanceof HedgedCalls.Failed(URI peer, IOException why)) {
                reasons.add(peer + ": " + why.getMessage());
            }
        }
        throw new IOException(reasons.toString());
    }

    private long awaitStored(URI peer, LogId log, long instance) throws IOException, InterruptedException {
        PeerSource source = calls.at(peer);
        long begunNanos = calls.scheduler().nanoTime();
        long stored = source.stored(log);
        while (stored < instance) {
            if (calls.scheduler().nanoTime() - begunNanos > LAG_NANOS_MAX) {
                throw new IOException("it has stored only up to instance " + stored + " of " + instance);
            }
            calls.scheduler().sleep(PAUSE);
            stored = source.stored(log);
        }
        return stored;
    }
}
