package io.synod.client.view;

import io.synod.learner.view.LearnerView;
import io.synod.protocol.SessionId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client's state at one time.
 *
 * @param away whether the client was idle and has therefore closed its sessions and deregistered; the next submitted
 *     value or read makes the client active again
 * @param proposer the id of the proposer that the client sends to
 * @param leader the id of the proposer that leads, as far as the client knows; -1 if it knows no leader
 * @param roundTripNanos the smoothed time from a send to its delivery, in nanoseconds; 0 if not measured yet
 * @param resendNanos how long the client waits before a resend, in nanoseconds
 * @param lanes the state of each producer and of its session; the name is that of the released JSON
 * @param counts the client's counters
 * @param learner the state of the learner inside the client
 */
public record ClientView(
        boolean away,
        int proposer,
        int leader,
        long roundTripNanos,
        long resendNanos,
        List<ProducerView> lanes,
        ClientStats counts,
        LearnerView learner) {

    public ClientView {
        lanes = List.copyOf(lanes);
    }

    /**
     * The state of one producer: its session, and the values that are not delivered yet.
     *
     * @param state the state of the session
     * @param session the session, or null if none is open
     * @param waiting values that were not sent yet
     * @param sent values that were sent and not delivered
     * @param sendWindow how many values may be in flight at once
     */
    public record ProducerView(String state, @Nullable SessionId session, int waiting, int sent, int sendWindow) {}
}
