package io.synod.acceptor;

import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Leaving;
import io.synod.role.Effects;
import org.jspecify.annotations.Nullable;

/** Tells the other nodes that an acceptor is about to stop, and decides for how long it still votes (rule H5). */
final class AcceptorShutdown {

    private final AcceptorSettings settings;
    private final Registrations registrations;
    private boolean hasBegun;
    private long endNanos;

    AcceptorShutdown(AcceptorSettings settings, Registrations registrations) {
        this.settings = settings;
        this.registrations = registrations;
    }

    void begin(@Nullable Memberships memberships, long nowNanos, Effects effects) {
        if (hasBegun) {
            return;
        }
        hasBegun = true;
        // The batches that other acceptors accept before a learner has registered there must still come from here.
        boolean isAwaited = announce(memberships, effects) && isSourceOfOthers();
        endNanos = nowNanos + (isAwaited ? settings.heartbeatIntervalNanos() / 2 : 0);
    }

    /** Sends the notice if the departure has begun and another acceptor can stand in. Returns whether it was sent. */
    boolean announce(@Nullable Memberships memberships, Effects effects) {
        if (!hasBegun || memberships == null || memberships.newest().acceptors().size() == 1) {
            return false;
        }
        effects.send(registrations.forBeacons(), new Leaving());
        return true;
    }

    private boolean isSourceOfOthers() {
        NodeId own = settings.layout().acceptor(settings.id());
        return registrations.all().stream().anyMatch(one -> one.batches() && !one.node().equals(own));
    }

    boolean isOver(long nowNanos) {
        return hasBegun && nowNanos - endNanos >= 0;
    }
}
