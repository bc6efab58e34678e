package io.synod.learner.relay;

import io.synod.learner.LearnerHarness;
import io.synod.learner.output.Delivered;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.SessionId;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Submit;
import io.synod.protocol.stream.KeyOriginal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Drives the relay of one learner by hand, and plays its host and the leader. */
final class RelayHarness {

    static final Digest SECRET = new Digest(1, 2);

    final LearnerHarness learner = LearnerHarness.registered();
    final Relay relay = learner.learner().relay();
    private long claims;

    RelayHarness(int level) {
        useLevel(level);
    }

    void useLevel(int level) {
        Membership members = Membership.configured(level, learner.settings.layout(), learner.settings.quorums(), 1);
        learner.service(effects -> learner.learner().onMemberships(Memberships.configured(LearnerHarness.LOG, members),
                learner.now, effects));
    }

    /** Makes a claim, runs the replays that are due, and returns the claim's number. */
    long claim(SessionClaim claim) {
        claims++;
        relay.claim(claims, claim);
        List<Delivered> log = learner.round().outputs(Delivered.class);
        for (RelayOutput.ReplayNeeded needed : learner.outputs(RelayOutput.ReplayNeeded.class)) {
            learner.outputs.remove(needed);
            relay.onReplayed(needed.claim(), needed.replay().run(at -> at > log.size() ? null : log.get((int) at - 1)));
        }
        learner.round();
        return claims;
    }

    /** Opens a session by a new claim. */
    SessionId open(Digest secret) {
        long claim = claim(new SessionClaim(secret, LogId.UNKNOWN, null, 0, 0, false));
        decideSubmits();
        return ((SessionReport.Opened) takeEvents(claim).getFirst()).session();
    }

    long lastClaim() {
        return claims;
    }

    void submit(long claim, Bytes entries) {
        submit(claim, entries, Map.of());
    }

    void submit(long claim, Bytes entries, Map<Digest, KeyOriginal> originals) {
        relay.submit(claim,
                Objects.requireNonNull(
                        RelayedBlock.read(entries, ProtocolLimits.VALUE_BYTES_MAX, RelayedBlock.Gate.OPEN, originals)));
        learner.round();
    }

    List<Submit> takeSubmits() {
        List<Submit> submits = learner.sent(Submit.class);
        learner.sent.clear();
        return submits;
    }

    void decideSubmits() {
        takeSubmits().forEach(this::decide);
    }

    void decide(Submit submit) {
        learner.decide(learner.delivered() + 1, submit.entries()).round();
    }

    List<SessionReport.Event> takeEvents(long claim) {
        List<SessionReport.Event> events = new ArrayList<>();
        for (RelayOutput.Reported reported : learner.outputs(RelayOutput.Reported.class)) {
            if (reported.claim() == claim) {
                learner.outputs.remove(reported);
                events.addAll(reported.report().events());
            }
        }
        return events;
    }
}
