package io.synod.learner.peer;

import io.synod.protocol.Levels;
import io.synod.protocol.membership.Memberships;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.function.Supplier;

/**
 * What a learner says of the cluster's membership beside the log that it gives, and what it asks of others before it takes theirs
 * (rules M3 and M17). Thread-safe.
 */
public final class PeerMembership {

    /** In an answer: the number of the newest membership that the learner knows. */
    static final String NUMBER = "Synod-Membership";
    /** In an answer: the protocol level of that membership. */
    static final String LEVEL = "Synod-Level";

    private final Supplier<Memberships> memberships;
    private final Levels levels;

    /**
     * @param memberships those that this learner goes by; any thread may ask
     * @param levels what this build speaks
     */
    public PeerMembership(Supplier<Memberships> memberships, Levels levels) {
        this.memberships = memberships;
        this.levels = levels;
    }

    void say(PeerExchange exchange) {
        Memberships known = memberships.get();
        exchange.setHeader(NUMBER, Integer.toString(known.number()));
        exchange.setHeader(LEVEL, Integer.toString(known.newest().level()));
    }

    /**
     * Sees that the log of who answers may be taken.
     *
     * @throws PeerSource.RefusedException if this build does not speak its level
     * @throws IOException if it knows a newer membership, which this learner is about to hear of
     */
    void require(HttpURLConnection response) throws IOException {
        int level = response.getHeaderFieldInt(LEVEL, 0);
        if (!levels.speaks(level)) {
            throw new PeerSource.RefusedException((level == 0
                    ? "it names no protocol level, so it runs an earlier version of Synod"
                    : "it speaks protocol level " + level) + ", and this build speaks " + levels.inWords());
        }
        int number = response.getHeaderFieldInt(NUMBER, 0);
        if (number > memberships.get().number()) {
            throw new IOException("it knows membership " + number + ", and this learner none after "
                    + memberships.get().number() + " so far");
        }
    }
}
