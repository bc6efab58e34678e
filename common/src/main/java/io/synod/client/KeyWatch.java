package io.synod.client;

import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.SessionId;
import io.synod.protocol.message.KeyLocated;
import io.synod.protocol.message.LocateKey;
import io.synod.role.Effects;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Has one learner announce the outcomes of a session's values with keys, so that the client need not ask for each of
 * them (rule T14). An announcement that arrives before the client has seen the value's turn is kept until then.
 */
final class KeyWatch {

    /** A request covers so many further numbers, and is renewed halfway. So a watch that is left behind ends. */
    static final int NUMBERS_AHEAD = 1 << 15;

    private final SessionId session;
    private final ClientRules rules;
    private final SequencedMap<Long, KeyLocated> early = new LinkedHashMap<>();
    private @Nullable NodeId learner;
    /** The learner was asked in time to announce the numbers from this one on, up to {@link #last}. */
    private long first;
    private long last;
    private long lastTurn;
    private boolean isLate;

    KeyWatch(SessionId session, ClientRules rules) {
        this.session = session;
        this.rules = rules;
    }

    /**
     * Makes sure that a learner watches the values that are sent from now on.
     *
     * @param nextNumber the first number that was not sent yet
     */
    void renew(LogId log, NodeId chosen, long nextNumber, Effects effects) {
        boolean continues = chosen.equals(learner) && !isLate;
        if (continues && nextNumber + NUMBERS_AHEAD / 2 <= last) {
            return;
        }
        if (learner != null && !learner.equals(chosen)) {
            effects.send(learner, LocateKey.watch(log, session, nextNumber - 1));
        }
        first = continues && nextNumber <= last ? Math.min(first, nextNumber) : nextNumber;
        last = nextNumber + NUMBERS_AHEAD;
        learner = chosen;
        isLate = false;
        effects.send(chosen, LocateKey.watch(log, session, last));
    }

    /** Whether the learner should announce a number without being asked. */
    boolean covers(long number) {
        return number >= first && number <= last;
    }

    /** Notes that an answer is overdue. The request may be lost, or the learner may have restarted. */
    void onLate() {
        isLate = true;
    }

    /** Takes an answer to which no question is open. */
    void onUnasked(KeyLocated answer) {
        if (answer.number() > lastTurn && early.size() < NUMBERS_AHEAD) {
            early.put(answer.number(), answer);
        }
    }

    /** Returns what was announced for a value whose turn has come in an instance; null if nothing was. */
    @Nullable
    KeyLocated onTurn(long instance, long number) {
        lastTurn = number;
        return rules.takeAnnounced(early, instance, number);
    }
}
