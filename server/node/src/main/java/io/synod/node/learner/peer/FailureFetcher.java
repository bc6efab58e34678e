package io.synod.node.learner.peer;

import io.synod.logging.Logger;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.runtime.thread.ScheduledThread;
import java.io.IOException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Fetches the {@linkplain FailureMessage messages of failures} from the other learners. Each call has a thread of its
 * own, so nobody waits for a peer that hangs. Thread-safe.
 */
public final class FailureFetcher {

    private static final Logger logger = Logger.of(FailureFetcher.class);
    private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Asked(ScheduledThread thread, long nanos) {}

    private final DeliveredLog log;
    private final PeerCalls peers;
    private final Map<URI, Asked> asked = new LinkedHashMap<>();
    private boolean isStopped;

    public FailureFetcher(DeliveredLog log, PeerCalls peers) {
        this.log = log;
        this.peers = peers;
    }

    /** Begins a call to each peer that has no call under way, and was not asked within the last second. */
    public synchronized void fetch(Consumer<List<FailureMessage>> receiver) {
        if (isStopped) {
            return;
        }
        long nowNanos = peers.scheduler().nanoTime();
        asked.values().removeIf(last -> !last.thread.isAlive() && nowNanos - last.nanos >= REST_NANOS);
        for (URI peer : peers.addresses().get().members()) {
            asked.computeIfAbsent(peer, unused -> new Asked(
                    peers.scheduler().start("paxos-failures-call", () -> ask(peer, receiver)), nowNanos));
        }
    }

    private void ask(URI peer, Consumer<List<FailureMessage>> receiver) {
        try {
            receiver.accept(peers.at(peer).failures(log.logId()));
        } catch (IOException e) {
            // The verdict names a learner that does not answer.
            logger.debug("{} gives no messages of failures: {}", peer, e.toString());
        }
    }

    /** Ends the asking. A call that still waits for its peer ends by itself. */
    public void stop() {
        List<ScheduledThread> threads;
        synchronized (this) {
            isStopped = true;
            threads = asked.values().stream().map(Asked::thread).toList();
        }
        threads.forEach(ScheduledThread::interrupt);
        threads.forEach(ScheduledThread::awaitEnd);
    }
}
