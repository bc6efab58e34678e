package io.synod.learner.session;

import io.synod.learner.output.LearnerOutput;
import io.synod.learner.output.SessionEnded;
import io.synod.learner.output.SessionNeedsRenewal;
import io.synod.learner.output.ValueRun;
import io.synod.learner.output.ValuesBuffered;
import io.synod.learner.setup.LearnerRules;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.Levels;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.EntryReader;
import io.synod.protocol.entry.LogEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedCollection;
import org.jspecify.annotations.Nullable;

/**
 * Finds out from decided batches what {@link SessionTable} does with the sessions of one client. The client has not
 * seen the beginning of the log, so it follows only the sessions that it expects. It does not know the cluster's
 * session limits either, so it assumes the smallest allowed limits. As soon as a learner with those limits could have
 * dropped a session, the client gives the session up (treats it as ended).
 *
 * <p>The client does not know which idempotency keys were used. So a value with a key that comes out of this class may
 * be a duplicate. The output means only that the value and all earlier values of its session are decided.
 */
public final class ClientSessions implements OpenSessions.Listener {

    /**
     * Determines when a client renews a session to protect it from eviction. A full table evicts a session only to open
     * another, so there is little risk while few sessions are being opened. The client therefore counts the
     * {@code OpenSession} entries decided since the session's last use, and waits until there are
     * {@code sessionsMax / OPENINGS_DIVISOR} of them.
     */
    private static final int OPENINGS_DIVISOR = 8;

    /** Marks a value as one with a key. The client has no use for the digest of the key. */
    private static final EntryKey SOME_KEY = new EntryKey(Digest.NONE, null);

    private final SessionLimits floor;
    private final LearnerRules rules;
    private final OpenSessions<OwnSession> sessions;
    private final SessionUses uses;
    private final LinkedHashSet<OpenSessions.Nonce> expected = new LinkedHashSet<>();

    /** An upper bound on the buffer space that all blocks decided so far could take, in bytes. */
    private long sessionsCost;
    /** The value of {@link #sessionsCost} before the instance that is being applied. */
    private long sessionsCostBefore;

    // The following fields describe the instance that is being applied.
    private int level = Levels.OLDEST;
    private boolean envelopes;
    private long instance;
    /**
     * The index of the next value; {@link ValueRun#INDEX_UNKNOWN} after an entry that may have delivered any number.
     */
    private int index;
    private List<ValueRun> runs = List.of();

    /** @param floor the smallest limits that a cluster may be formed with */
    public ClientSessions(SessionLimits floor, LearnerRules rules) {
        this.floor = floor;
        this.rules = rules;
        this.sessions = new OpenSessions<>(rules, this);
        this.uses = new SessionUses(floor.sessionsMax());
    }

    public OpenSessions.Counters counters() {
        return sessions.counters();
    }

    /** The client's open sessions, in the order in which they were opened. */
    Collection<OwnSession> open() {
        return sessions.all();
    }

    /** The ids of {@link #open}. */
    public List<SessionId> ids() {
        return sessions.ids();
    }

    /**
     * Follows a session that is about to be opened. The nonce identifies the log entry that will open the session. Call
     * this before that entry is sent.
     */
    public void expectNonce(long nonceHigh, long nonceLow) {
        expected.add(new OpenSessions.Nonce(nonceHigh, nonceLow));
    }

    /** Stops following a session. */
    public void forget(SessionId id) {
        OwnSession session = sessions.find(id);
        if (session != null) {
            sessions.remove(session);
        }
    }

    /**
     * Sets whether the following batches are {@link io.synod.protocol.entry.Envelopes}, which lack the bytes of their
     * values.
     */
    public void useEnvelopes(boolean areEnvelopes) {
        envelopes = areEnvelopes;
    }

    /** Sets the protocol level at which the following instances are read. */
    public void useLevel(int newLevel) {
        level = newLevel;
    }

    /**
     * Returns the session events of the most recently applied instance, in order. Output these events after the
     * instance's values, because a session may deliver values and then end in the same instance.
     */
    public List<LearnerOutput> events() {
        return sessions.events();
    }

    /**
     * Applies the batch of an instance after the one that was applied last.
     *
     * @return the client's values that get their turn at this instance
     */
    public List<ValueRun> apply(long appliedInstance, Bytes batch) {
        instance = appliedInstance;
        index = 0;
        runs = List.of();
        sessionsCostBefore = sessionsCost;
        uses.beginInstance(instance);
        sessions.begin(instance, floor, false);
        EntryReader reader = new EntryReader(batch, level, envelopes);
        for (LogEntry entry = reader.next(); entry != null; entry = reader.next()) {
            switch (entry) {
                case LogEntry.LevelMark unused -> {}
                case LogEntry.Timestamp unused -> {}
                case LogEntry.Members unused -> {}
                case LogEntry.Erasure unused -> {}
                case LogEntry.RetentionChange unused -> {}
                case LogEntry.Genesis unused -> {}
                case LogEntry.OpenSession open -> open(open, new SessionId(instance, reader.ordinal()));
                case LogEntry.RenewSession renew -> use(renew.session());
                case LogEntry.CloseSession close -> {
                    OwnSession session = use(close.session());
                    if (session != null) {
                        sessions.end(session, SessionEnded.Reason.CLOSED, true);
                    }
                }
                case LogEntry.OtherSessions others -> passOver(others);
                case LogEntry.Values values -> values(values, null, reader.leftOutBytes());
                case LogEntry.KeyedValue keyed -> values(keyed.value(), SOME_KEY, reader.leftOutBytes());
            }
        }
        if (reader.isMalformed()) {
            counters().malformed++;
        }
        giveUpWaiting();
        askRenewals();
        return runs;
    }

    private void open(LogEntry.OpenSession open, SessionId id) {
        giveUpCrowded();
        uses.opening(sessions.byIdleness());
        OwnSession session = sessions.withNonceOf(open);
        if (session == null && expected.remove(new OpenSessions.Nonce(open.nonceHigh(), open.nonceLow()))) {
            session = new OwnSession(id, open.nonceHigh(), open.nonceLow(), Math.min(open.window(), floor.windowMax()),
                    instance);
            sessions.add(session);
        }
        use(session == null ? id : session.id);
        if (session != null) {
            sessions.opened(session);
        }
    }

    /** Counts the use of any session. Returns the session, or null if it is not an open session of this client. */
    private @Nullable OwnSession use(SessionId id) {
        OwnSession session = sessions.use(id);
        if (session != null) {
            session.renewalAsked = false;
        }
        uses.used(id, sessions.byIdleness());
        return session;
    }

    /** Applies a summary of other clients' blocks, which an acceptor may send in place of their envelopes. */
    private void passOver(LogEntry.OtherSessions others) {
        sessionsCost += bufferedCostMax(others.blocks(), others.bytes());
        index = ValueRun.INDEX_UNKNOWN;
        others.sessions().forEach(this::use);
    }

    /**
     * Returns an upper bound on the bytes that the given blocks can take in buffers. A block that overlaps buffered
     * values is split into pieces. There are at most twice as many pieces as blocks, so the overhead of two pieces is
     * added for each block.
     */
    private static long bufferedCostMax(int blocks, int bytes) {
        return bytes + 2L * blocks * SessionLimits.BUFFERED_OVERHEAD_BYTES;
    }

    /**
     * @param leftOutBytes how many bytes of the block are missing because only its envelope was received; 0 for a whole
     *     block
     */
    private void values(LogEntry.Values values, @Nullable EntryKey key, int leftOutBytes) {
        sessionsCost += bufferedCostMax(1, values.body().length() + leftOutBytes);
        OwnSession session = use(values.session());
        if (session == null) {
            counters().refused += values.count();
            index = ValueRun.INDEX_UNKNOWN;
            return;
        }
        if (!sessions.isWellFormed(values)) {
            return;
        }
        if (sessions.mustWait(session, values)) {
            session.leaveOut(values, leftOutBytes);
            if (mayExceedBuffered(session, values)) {
                sessions.end(session, SessionEnded.Reason.EVICTED, false);
                return;
            }
            if (session.firstBuffered() == null) {
                session.sessionsCostThen = sessionsCostBefore;
            }
        }
        sessions.take(session, values, key);
    }

    /**
     * Returns whether a block might overflow the session's buffer at other learners. If so, the client must give up the
     * session. The other learners buffer whole blocks, while a client may get only envelopes (blocks without the bytes
     * of their values). Envelopes do not give the length of each value, so the client cannot tell which values of an
     * overflowing block the other learners keep.
     */
    private static boolean mayExceedBuffered(OwnSession session, LogEntry.Values values) {
        long leftOutBytes = session.leftOutBytes();
        return leftOutBytes > 0 && session.bufferedBytes() + leftOutBytes
                + values.body().length() > SessionLimits.BUFFERED_BYTES_MAX;
    }

    @Override
    public void deliver(LogEntry.Values values, @Nullable EntryKey key) {
        if (key != null) {
            // The value may be a duplicate, or an append of several values.
            index = ValueRun.INDEX_UNKNOWN;
        }
        if (runs.isEmpty()) {
            runs = new ArrayList<>();
        }
        runs.add(new ValueRun(values.session(), values.firstNumber(), values.count(), index, values.body()));
        index += index == ValueRun.INDEX_UNKNOWN ? 0 : values.count();
    }

    @Override
    public void buffered(LogEntry.Values values) {
        events().add(new ValuesBuffered(values.session(), values.firstNumber(), values.count()));
    }

    /**
     * Gives up a session if other learners may have ended it for lack of buffer space. The client cannot see
     * the buffers of other sessions, so it uses an upper bound. Learners always end the session that has waited longest
     * for a missing value. So when they end a session, everything in their buffers was decided while that session was
     * waiting. A session is therefore safe as long as all blocks decided during its wait would fit into the shared
     * buffer space.
     */
    private void giveUpWaiting() {
        SequencedCollection<OwnSession> waiting = sessions.waiting();
        while (!waiting.isEmpty() && rules.exceedsBuffered(sessionsCost - waiting.getFirst().sessionsCostThen)) {
            sessions.end(waiting.getFirst(), SessionEnded.Reason.EVICTED, false);
        }
    }

    /**
     * Gives up each session that other learners might drop to make room for a new session, if their table has the
     * smallest allowed size. This method is called before each entry that opens a session.
     */
    private void giveUpCrowded() {
        for (OwnSession session : List.copyOf(sessions.byIdleness())) {
            if (session.othersUsed >= floor.sessionsMax() - 1) {
                sessions.end(session, SessionEnded.Reason.EVICTED, false);
            }
        }
    }

    /**
     * Asks the client to renew each session that is halfway to expiry, or halfway to eviction from a full table. The
     * risk of eviction counts only once enough new sessions have been opened ({@link #OPENINGS_DIVISOR}), since a full
     * table evicts only to open a session. Without that condition, idle sessions would trigger each other's renewals
     * for ever: each renewal counts as a use, and moves the other sessions closer to eviction.
     */
    private void askRenewals() {
        for (OwnSession session : sessions.byIdleness()) {
            boolean crowded = session.othersUsed >= floor.sessionsMax() / 2
                    && session.openedSince >= Math.max(1, floor.sessionsMax() / OPENINGS_DIVISOR);
            boolean idle = instance - session.used > floor.expiryInstances() / 2;
            if ((idle || crowded) && !session.renewalAsked) {
                session.renewalAsked = true;
                events().add(new SessionNeedsRenewal(session.id));
            }
        }
    }
}
