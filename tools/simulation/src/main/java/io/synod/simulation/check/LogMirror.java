package io.synod.simulation.check;

import io.synod.protocol.Quorums;
import io.synod.protocol.stream.Place;
import io.synod.simulation.check.SubmittedValues.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The decided log, what it delivers by the rules of sessions, and what users know of it. */
public final class LogMirror {

    private final DecidedLog decided;
    private final SubmittedValues submitted;
    private final SubmittedAppends appends;
    private final Checks checks;
    private ReferenceSessions sessions;
    private final List<List<ReferenceSessions.Delivery>> deliveries = new ArrayList<>();
    /** The consumers after each instance. */
    private final List<Map<String, Place>> consumers = new ArrayList<>();

    public LogMirror(Quorums quorums, Checks checks) {
        this.decided = new DecidedLog(quorums, checks);
        this.submitted = new SubmittedValues(checks);
        this.appends = new SubmittedAppends(checks);
        this.checks = checks;
        this.sessions = new ReferenceSessions(checks);
    }

    /** Another log begins. */
    void startAnew() {
        decided.continueAfter(0);
        sessions = new ReferenceSessions(checks);
        deliveries.clear();
        consumers.clear();
        appends.continueAfter(0);
    }

    /** Another log continues after an instance. */
    void continueAfter(long last) {
        decided.continueAfter(last);
        submitted.continueAfter(last);
        deliveries.subList((int) last, deliveries.size()).clear();
        consumers.subList((int) last, consumers.size()).clear();
        appends.continueAfter(last);
        sessions = new ReferenceSessions(checks);
        for (long instance = 1; instance <= last; instance++) {
            sessions.apply(instance, decided.decided(instance)).stream().filter(delivery -> !delivery.isOfAppend())
                    .forEach(delivery -> submitted.deliveredBefore(delivery.session(), delivery.value()));
        }
    }

    public DecidedLog decided() {
        return decided;
    }

    public SubmittedValues submitted() {
        return submitted;
    }

    public SubmittedAppends appends() {
        return appends;
    }

    /** The streams and consumers after all that is decided. */
    public ReferenceStreams streams() {
        return sessions.streams();
    }

    /** Whether the log has reached a protocol level with streams. */
    public boolean hasStreams() {
        return sessions.hasStreams();
    }

    /** The consumers after an instance; all instances up to it must be decided. */
    Map<String, Place> consumers(long instance) {
        return consumers.get((int) instance - 1);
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
            consumers.add(sessions.streams().consumers());
            sessions.turns().forEach(appends::turned);
            for (int index = 0; index < next.size(); index++) {
                ReferenceSessions.Delivery delivery = next.get(index);
                if (!delivery.isOfAppend()) {
                    submitted.delivered(delivery.session(), delivery.value(), new Position(instance, index),
                            sessions.keysRememberedSince());
                }
            }
        }
    }
}
