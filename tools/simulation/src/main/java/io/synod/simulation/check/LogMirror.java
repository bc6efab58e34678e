package io.synod.simulation.check;

import io.synod.protocol.Quorums;
import io.synod.simulation.check.SubmittedValues.Position;
import java.util.ArrayList;
import java.util.List;

/** The decided log, what it delivers by the rules of sessions, and what users know of it. */
public final class LogMirror {

    private final DecidedLog decided;
    private final SubmittedValues submitted;
    private ReferenceSessions sessions = new ReferenceSessions();
    private final List<List<ReferenceSessions.Delivery>> deliveries = new ArrayList<>();

    public LogMirror(Quorums quorums, Checks checks) {
        this.decided = new DecidedLog(quorums, checks);
        this.submitted = new SubmittedValues(checks);
    }

    /** Another log begins. */
    void startAnew() {
        decided.continueAfter(0);
        sessions = new ReferenceSessions();
        deliveries.clear();
    }

    /** Another log continues after an instance. */
    void continueAfter(long last) {
        decided.continueAfter(last);
        submitted.continueAfter(last);
        deliveries.subList((int) last, deliveries.size()).clear();
        sessions = new ReferenceSessions();
        for (long instance = 1; instance <= last; instance++) {
            sessions.apply(instance, decided.decided(instance))
                    .forEach(delivery -> submitted.deliveredBefore(delivery.session(), delivery.value()));
        }
    }

    public DecidedLog decided() {
        return decided;
    }

    public SubmittedValues submitted() {
        return submitted;
    }

    /** What an instance delivers; all instances up to it must be decided. */
    List<ReferenceSessions.Delivery> deliveries(long instance) {
        return deliveries.get((int) instance - 1);
    }

    /** Computes what newly decided instances deliver. */
    void catchUp() {
        while (deliveries.size() < decided.watermark()) {
            long instance = deliveries.size() + 1L;
            List<ReferenceSessions.Delivery> next = sessions.apply(instance, decided.decided(instance));
            deliveries.add(next);
            for (int index = 0; index < next.size(); index++) {
                ReferenceSessions.Delivery delivery = next.get(index);
                submitted.delivered(
                        delivery.session(), delivery.value(), new Position(instance, index),
                        sessions.keysRememberedSince());
            }
        }
    }
}
