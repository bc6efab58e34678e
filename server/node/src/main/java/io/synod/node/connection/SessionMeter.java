package io.synod.node.connection;

import io.synod.learner.relay.RelayOutput;
import io.synod.learner.relay.SessionReport;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Measures the writes of one session. It times messages, since a timer for each value would slow the loop. */
final class SessionMeter {

    /** The relay frees messages in their order, so a message is done when all bytes up to its end are freed. */
    private record Arrival(long endBytes, long nanos) {}

    private final Connections.WriteListeners listeners;
    private final Queue<Arrival> arrivals = new ConcurrentLinkedQueue<>();
    private long receivedBytes;
    private long freedBytes;

    SessionMeter(Connections.WriteListeners listeners) {
        this.listeners = listeners;
    }

    /** The thread that serves the channel calls this, before the relay gets the message. */
    void onMessage(int bytes, long nowNanos) {
        receivedBytes += bytes;
        arrivals.add(new Arrival(receivedBytes, nowNanos));
    }

    /** The loop's thread calls this. */
    void onReported(RelayOutput.Reported reported, long nowNanos) {
        boolean hasDelivered = false;
        for (SessionReport.Event event : reported.report().events()) {
            if (event instanceof SessionReport.Placed placed) {
                listeners.delivered().accept(placed.count());
                hasDelivered = true;
            } else if (event instanceof SessionReport.Refused || event instanceof SessionReport.Rejected) {
                listeners.refused().run();
            }
        }
        freedBytes += reported.freedBytes();
        while (!arrivals.isEmpty() && arrivals.element().endBytes <= freedBytes) {
            Arrival done = arrivals.remove();
            if (hasDelivered) {
                listeners.latencyNanos().accept(nowNanos - done.nanos);
            }
        }
    }
}
