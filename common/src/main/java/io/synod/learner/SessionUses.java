package io.synod.learner;

import io.synod.protocol.SessionId;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;

/**
 * For each session of this client, counts how many distinct other sessions were used since that session's last use. The
 * learner inside a client does not know the full session table. But a table that has room for n sessions can evict a
 * session only if n - 1 other sessions were used in the instance of that session's last use, or later. The order of
 * uses within one instance does not matter, because among equally idle sessions the table evicts the session with the
 * lowest id.
 */
final class SessionUses {

    private final int remembered;
    private final LinkedHashMap<SessionId, Long> uses = new LinkedHashMap<>();
    private long instance;
    private int usedInInstance;

    /**
     * @param remembered how many sessions are remembered; a forgotten session may be counted twice, which only makes
     *     the count too high
     */
    SessionUses(int remembered) {
        this.remembered = remembered;
    }

    void beginInstance(long newInstance) {
        instance = newInstance;
        usedInInstance = 0;
    }

    /** Records a decided {@code OpenSession} entry, by incrementing the count in each of this client's sessions. */
    void opening(Collection<Session> own) {
        for (Session mine : own) {
            mine.openedSince++;
        }
    }

    /** Records that a session was used in the current instance, and updates the counts of this client's sessions. */
    void used(SessionId session, Collection<Session> own) {
        Long before = uses.remove(session);
        uses.put(session, instance);
        if (before != null && before == instance) {
            return;
        }
        usedInInstance++;
        if (uses.size() > remembered) {
            Iterator<SessionId> eldest = uses.keySet().iterator();
            eldest.next();
            eldest.remove();
        }
        for (Session mine : own) {
            if (mine.id.equals(session)) {
                mine.othersUsed = usedInInstance - 1;
                mine.openedSince = 0;
            } else if (before == null || before < mine.used) {
                mine.othersUsed++;
            }
        }
    }
}
