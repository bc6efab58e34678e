package io.synod.node.learner.peer;

import io.synod.protocol.Levels;
import io.synod.protocol.membership.Memberships;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.function.Supplier;

/**
 * Adds a learner's membership to its responses, and checks a peer's membership before the learner takes that peer's log
 * (rules M3 and M17). Thread-safe.
 *
 * @param memberships supplies the memberships that this learner knows; any thread may call it
 * @param levels the protocol levels that this build speaks
 */
public record PeerMembership(Supplier<Memberships> memberships, Levels levels) {

    /** This header of a response holds the number of the newest membership that the answering learner knows. */
    static final String NUMBER = "Synod-Membership";
    /** This header of a response holds the protocol level of the newest membership. */
    static final String LEVEL = "Synod-Level";

    /** Returns the number of the newest membership that this learner knows. */
    public int number() {
        return memberships.get().number();
    }

    void say(PeerExchange exchange) {
        Memberships known = memberships.get();
        exchange.setHeader(NUMBER, Integer.toString(known.number()));
        exchange.setHeader(LEVEL, Integer.toString(known.newest().level()));
    }

    /**
     * Checks that the log of the answering peer may be taken.
     *
     * @throws PeerSource.RefusedException if this build does not speak the peer's level
     * @throws PeerSource.AheadException if the peer knows a newer membership, which this learner is about to hear of
     */
    void require(HttpURLConnection response) throws IOException {
        int level = response.getHeaderFieldInt(LEVEL, 0);
        if (!levels.speaks(level)) {
            throw new PeerSource.RefusedException((level == 0 ? "it names no protocol level"
                    : "it speaks protocol level " + level) + ", and this build speaks " + levels.inWords());
        }
        int number = response.getHeaderFieldInt(NUMBER, 0);
        if (number > number()) {
            throw new PeerSource.AheadException("it knows membership " + number
                    + ", and this learner knows no membership after " + number() + " so far");
        }
    }
}
