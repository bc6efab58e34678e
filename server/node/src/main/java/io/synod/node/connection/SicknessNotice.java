package io.synod.node.connection;

import io.synod.response.Sickness;
import io.synod.response.Sickness.Cause;
import org.jspecify.annotations.Nullable;

/**
 * Decides which heartbeat tells a connection of a sickness. An application that knows no other member comes back, and
 * must then get to stay, because a sick learner may still serve. Only the connection's sender uses it.
 */
final class SicknessNotice {

    /** A client tries six more times if a first heartbeat sends it away, which takes long at a member that pauses. */
    private int heartbeatsLeft = 60;
    private boolean isTold;

    /** Returns the trouble that the next heartbeat tells; empty for none. */
    String next(@Nullable Sickness sickness) {
        if (sickness == null) {
            heartbeatsLeft = 0;
            isTold = false;
            return "";
        }
        boolean serves = sickness.is(Cause.PAUSES) || sickness.is(Cause.DISK);
        if (isTold && !sickness.is(Cause.STUCK) || serves && heartbeatsLeft-- > 0) {
            return "";
        }
        isTold = true;
        return "it " + sickness.text();
    }
}
