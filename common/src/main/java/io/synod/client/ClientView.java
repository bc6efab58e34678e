package io.synod.client;

import io.synod.learner.LearnerView;
import io.synod.protocol.SessionId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client's state at one time.
 *
 * @param away whether it has left because it had nothing to do; the next value brings it back
 * @param proposer the id of the proposer it sends to
 * @param leader the id of the proposer that leads, as far as the client knows; -1 if it knows none
 * @param roundTripNanos the smoothed time from a send to its delivery, in nanoseconds; 0 if not measured yet
 * @param resendNanos after how long it sends again, in nanoseconds
 * @param lanes the sessions
 * @param counts what it counted since it started
 * @param learner the learner inside it
 */
public record ClientView(
        boolean away,
        int proposer,
        int leader,
        long roundTripNanos,
        long resendNanos,
        List<LaneView> lanes,
        ClientStats counts,
        LearnerView learner) {

    public ClientView {
        lanes = List.copyOf(lanes);
    }

    /**
     * One session, and what is on its way in it.
     *
     * @param state the state of the session
     * @param session the session, or null if none is open
     * @param waiting values that were not sent yet
     * @param sent values that were sent and not delivered
     * @param sendWindow how many values may be on their way
     */
    public record LaneView(String state, @Nullable SessionId session, int waiting, int sent, int sendWindow) {}
}
