package io.synod.protocol.codec;

import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.ClusterRetention;
import io.synod.protocol.Digest;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.SessionId;
import io.synod.protocol.StorageId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.MembershipBytes;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.AcceptRefused;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.Challenge;
import io.synod.protocol.message.ChallengeResponse;
import io.synod.protocol.message.ClockReading;
import io.synod.protocol.message.DeregisterLearner;
import io.synod.protocol.message.EraseRequest;
import io.synod.protocol.message.ErasureAnswer;
import io.synod.protocol.message.ErasureQuestion;
import io.synod.protocol.message.Form;
import io.synod.protocol.message.FormReply;
import io.synod.protocol.message.Forward;
import io.synod.protocol.message.ForwardRefused;
import io.synod.protocol.message.HandOver;
import io.synod.protocol.message.Heartbeat;
import io.synod.protocol.message.KeyLocated;
import io.synod.protocol.message.LeaderHint;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.Leaving;
import io.synod.protocol.message.Locate;
import io.synod.protocol.message.LocateKey;
import io.synod.protocol.message.Located;
import io.synod.protocol.message.LogEnded;
import io.synod.protocol.message.MembershipUpdate;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.OwnSessions;
import io.synod.protocol.message.Preempted;
import io.synod.protocol.message.PrefixHash;
import io.synod.protocol.message.Prepare;
import io.synod.protocol.message.PromisePage;
import io.synod.protocol.message.PurgeRequest;
import io.synod.protocol.message.Purged;
import io.synod.protocol.message.ReadIndexRequest;
import io.synod.protocol.message.ReadIndexResponse;
import io.synod.protocol.message.RegisterLearner;
import io.synod.protocol.message.Report;
import io.synod.protocol.message.Repropose;
import io.synod.protocol.message.ResendRequest;
import io.synod.protocol.message.RetentionRequest;
import io.synod.protocol.message.Submit;
import io.synod.protocol.message.SubmitRefused;
import io.synod.protocol.message.TrimRequest;
import io.synod.protocol.message.TrimState;
import io.synod.protocol.message.Trimmed;
import io.synod.protocol.stream.StreamLimits;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the bodies of messages and validates every field, so that a decoded field can be used as an index or a bound
 * without a further check. Not thread-safe.
 */
final class MessageDecoder {

    /** The size of a promise page's entry with an empty batch. It bounds how many entries a page can claim to have. */
    private static final int ENTRY_BYTES_MIN = MessageSize.ofEntry(new AcceptedEntry(1, Ballot.NONE, Bytes.EMPTY));

    /** The maximum length of a list of learners in a trim request or a trim state. */
    private static final int HELD_MAX = 65_535;

    private final int proposers;
    private final int acceptors;
    private Ballot lastBallot = Ballot.NONE;

    MessageDecoder(ClusterLayout layout) {
        this.proposers = layout.proposers();
        this.acceptors = Math.min(layout.acceptors(), Quorums.ACCEPTORS_MAX);
    }

    /**
     * Decodes the message whose body is in {@code in}. Returns null if the message is invalid, and
     * {@link WireReader#rejected} then says why.
     */
    @Nullable
    Message decode(MessageType type, int level, WireReader in) {
        Message message =
                switch (type) {
                    case PREPARE -> new Prepare(ballot(in), first(in), logId(in));
                    case PROMISE -> promise(in);
                    case ACCEPT -> new Accept(ballot(in), first(in), batch(in, in.remaining()));
                    case ACCEPTED -> accepted(level, in);
                    case PREEMPTED -> new Preempted(ballot(in), ballot(in), instance(in));
                    case ACCEPT_REFUSED ->
                            new AcceptRefused(ballot(in), first(in), Codes.read(Codes.ACCEPT_REFUSALS, in));
                    case TRIMMED -> new Trimmed(instance(in));
                    case OWN_SESSIONS -> ownSessions(in);
                    case CLOCK_READING -> new ClockReading(in.getLong(1, ClockReading.MILLIS_MAX));
                    case HEARTBEAT -> new Heartbeat(logId(in), ballot(in), instance(in));
                    case ACCEPTOR_BEACON -> acceptorState(in);
                    case REGISTER_LEARNER -> registerLearner(level, in);
                    case LEARNER_REGISTERED ->
                            new LearnerRegistered(logId(in), instance(in), instance(in), in.getBoolean());
                    case DEREGISTER_LEARNER -> new DeregisterLearner();
                    case RESEND_REQUEST -> repeat(level, in);
                    case REPROPOSE -> repropose(in);
                    case REPORT -> report(in);
                    case TRIM_REQUEST -> trimRequest(in);
                    case TRIM_STATE -> trimState(in);
                    case FORM -> new Form(knownStorageId(in));
                    case FORM_REPLY -> new FormReply(knownStorageId(in), knownStorageId(in), logId(in));
                    case SUBMIT -> new Submit(logId(in), in.getLong(), in.getRest());
                    case SUBMIT_REFUSED ->
                            new SubmitRefused(in.getLong(), Codes.read(Codes.SUBMIT_REFUSALS, in), leaderId(in));
                    case LEADER_HINT -> new LeaderHint(leaderId(in));
                    case FORWARD -> new Forward(logId(in), client(in), in.getLong(), batch(in, in.remaining()));
                    case FORWARD_REFUSED -> new ForwardRefused(client(in), in.getLong(),
                            Codes.read(Codes.SUBMIT_REFUSALS, in), leaderId(in));
                    case CHALLENGE -> new Challenge(in.getLong());
                    case CHALLENGE_RESPONSE -> new ChallengeResponse(in.getLong());
                    case LOCATE -> new Locate(knownLogId(in), first(in), sessionId(in), number(in));
                    case LOCATED -> located(in);
                    case LOCATE_KEY ->
                            new LocateKey(knownLogId(in), first(in), sessionId(in), number(in), digest(in));
                    case KEY_LOCATED -> keyLocated(in);
                    case MEMBERSHIP -> membership(in);
                    case LOG_ENDED -> new LogEnded(knownLogId(in));
                    case HAND_OVER -> new HandOver(Codes.read(Codes.STEPS, in), knownLogId(in), ballot(in),
                            instance(in), in.getLong());
                    case LEAVING -> new Leaving();
                    case READ_INDEX_REQUEST -> new ReadIndexRequest(in.getLong(), knownLogId(in));
                    case READ_INDEX_RESPONSE ->
                            new ReadIndexResponse(in.getLong(), knownLogId(in), knownStorageId(in), instance(in));
                    case ERASE_REQUEST -> new EraseRequest(knownLogId(in), instance(in), erasure(in));
                    case RETENTION_REQUEST -> new RetentionRequest(knownLogId(in), instance(in), retentionChange(in));
                    case PURGE_REQUEST -> new PurgeRequest(knownLogId(in), first(in));
                    case PURGED -> new Purged(knownLogId(in), knownStorageId(in), instance(in));
                    case ERASURE_QUESTION -> new ErasureQuestion(knownLogId(in));
                    case ERASURE_ANSWER -> new ErasureAnswer(knownLogId(in), instance(in));
                };
        in.requireEnd();
        return in.rejected() == null ? message : null;
    }

    private static RegisterLearner registerLearner(int level, WireReader in) {
        LogId logId = logId(in);
        long delivered = instance(in);
        int contents = contents(level, in);
        return new RegisterLearner(logId, delivered, contents > 0, contents == Codes.ENVELOPES);
    }

    /** Reads the contents flag, which is 0 for votes only, 1 for batches, or {@link Codes#ENVELOPES}. */
    private static int contents(int level, WireReader in) {
        int code = in.getUnsignedByte();
        in.require(code <= (level >= Levels.ENVELOPES ? Codes.ENVELOPES : 1));
        return code;
    }

    private @Nullable PromisePage promise(WireReader in) {
        Ballot ballot = ballot(in);
        long from = first(in);
        long through = in.getLong();
        in.require(through >= from && (through <= ProtocolLimits.INSTANCE_MAX || through == PromisePage.NOTHING_ABOVE));
        long trimPoint = instance(in);
        long watermark = instance(in);
        LogId logId = logId(in);
        StorageId storageId = knownStorageId(in);
        List<StorageId> storageIds = storageIds(in);
        int entryCount = in.requireCount(in.getInt(), Integer.MAX_VALUE, ENTRY_BYTES_MIN);
        List<AcceptedEntry> entries = new ArrayList<>(entryCount);
        long above = from - 1;
        for (int i = 0; i < entryCount && in.rejected() == null; i++) {
            long instance = first(in);
            in.require(instance > above && instance <= through);
            above = instance;
            entries.add(new AcceptedEntry(instance, ballot(in), batch(in, in.getInt())));
        }
        return in.rejected() == null
                ? new PromisePage(ballot, from, through, entries, trimPoint, watermark, logId, storageId, storageIds)
                : null;
    }

    private Accepted accepted(int level, WireReader in) {
        Ballot ballot = ballot(in);
        long instance = first(in);
        long checksum = in.getLong();
        int contents = contents(level, in);
        Bytes value = contents > 0 ? batch(in, in.remaining()) : null;
        return new Accepted(ballot, instance, checksum, value, contents == Codes.ENVELOPES);
    }

    private AcceptorBeacon acceptorState(WireReader in) {
        StorageId storageId = knownStorageId(in);
        LogId logId = logId(in);
        AcceptorBeacon.Status status = Codes.read(Codes.STATUSES, in);
        Ballot promised = ballotOrNone(in);
        Ballot leader = ballotOrNone(in);
        long leaderSilentMicros = notNegative(in);
        long trimPoint = instance(in);
        long watermark = instance(in);
        long highestAccepted = instance(in);
        long storedInstances = notNegative(in);
        boolean nearlyFull = in.getBoolean();
        return new AcceptorBeacon(storageId, logId, status, promised, leader, leaderSilentMicros, trimPoint, watermark,
                highestAccepted, storedInstances, nearlyFull);
    }

    /**
     * Reads a resend request. The request may cover any number of instances, because the acceptor limits the size of
     * its answer.
     */
    private static ResendRequest repeat(int level, WireReader in) {
        long first = first(in);
        long last = in.getLong(first, Long.MAX_VALUE);
        int contents = contents(level, in);
        return new ResendRequest(first, last, contents > 0, contents == Codes.ENVELOPES);
    }

    private static Repropose repropose(WireReader in) {
        long first = first(in);
        return new Repropose(first, in.getLong(first, Long.MAX_VALUE));
    }

    private static Report report(WireReader in) {
        StorageId storageId = knownStorageId(in);
        LogId logId = logId(in);
        long held = instance(in);
        int count = in.requireCount(in.getUnsignedByte(), ProtocolLimits.HASHES_MAX, 2 * Long.BYTES);
        List<PrefixHash> hashes = new ArrayList<>(count);
        long above = 0;
        for (int i = 0; i < count; i++) {
            long instance = first(in);
            in.require(instance > above && instance % ProtocolLimits.HASH_INTERVAL_INSTANCES == 0);
            above = instance;
            hashes.add(new PrefixHash(instance, in.getLong()));
        }
        return new Report(storageId, logId, held, hashes);
    }

    private static TrimRequest trimRequest(WireReader in) {
        LogId logId = logId(in);
        long instance = notNegative(in);
        long goneNanos = notNegative(in);
        return new TrimRequest(logId, instance, ids(in), goneNanos);
    }

    /** Reads a list of ids, which must be in ascending order. */
    private static List<Integer> ids(WireReader in) {
        int count = in.requireCount(in.getUnsignedShort(), HELD_MAX, Short.BYTES);
        List<Integer> ids = new ArrayList<>(count);
        int above = -1;
        for (int i = 0; i < count; i++) {
            int id = in.getUnsignedShort();
            in.require(id > above);
            above = id;
            ids.add(id);
        }
        return ids;
    }

    private static TrimState trimState(WireReader in) {
        long asked = notNegative(in);
        long trimPoint = instance(in);
        List<Integer> excluded = ids(in);
        int count = in.requireCount(in.getUnsignedShort(), HELD_MAX, Long.BYTES);
        List<Long> held = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            held.add(instance(in));
        }
        return new TrimState(asked, trimPoint, excluded, held);
    }

    private static Located located(WireReader in) {
        long instance = first(in);
        SessionId session = sessionId(in);
        long number = number(in);
        int index = in.getInt();
        in.require(index >= Located.UNKNOWN);
        return new Located(instance, session, number, index);
    }

    private static KeyLocated keyLocated(WireReader in) {
        long instance = first(in);
        SessionId session = sessionId(in);
        long number = number(in);
        long deliveredAt = instance(in);
        int index = in.getInt();
        in.require(index >= 0);
        return new KeyLocated(instance, session, number, deliveredAt, index, digest(in));
    }

    private static LogEntry.Erasure erasure(WireReader in) {
        LogPosition before = new LogPosition(first(in), in.getInt());
        Bytes stream = in.getRest();
        in.require(before.index() >= 0 && !stream.isEmpty() && stream.length() <= StreamLimits.NAME_BYTES_MAX);
        return new LogEntry.Erasure(stream, before);
    }

    private static LogEntry.RetentionChange retentionChange(WireReader in) {
        LogEntry.RetentionChange change = LogEntry.RetentionChange.of(in.getRest());
        in.require(change != null);
        return change == null ? new LogEntry.RetentionChange(0, ClusterRetention.NONE) : change;
    }

    private static Digest digest(WireReader in) {
        return new Digest(in.getLong(), in.getLong());
    }

    private static @Nullable MembershipUpdate membership(WireReader in) {
        Memberships memberships = MembershipBytes.readMemberships(in.getRest().buffer());
        in.require(memberships != null);
        return memberships == null ? null : new MembershipUpdate(memberships);
    }

    private List<StorageId> storageIds(WireReader in) {
        int count = in.requireCount(in.getUnsignedByte(), acceptors, 2 * Long.BYTES);
        List<StorageId> storageIds = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            storageIds.add(storageId(in));
        }
        return storageIds;
    }

    private static OwnSessions ownSessions(WireReader in) {
        int count = in.requireCount(in.getUnsignedByte(), OwnSessions.SESSIONS_MAX, Long.BYTES + Integer.BYTES);
        List<SessionId> sessions = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            sessions.add(sessionId(in));
        }
        return new OwnSessions(sessions);
    }

    private static SessionId sessionId(WireReader in) {
        long instance = first(in);
        int ordinal = in.getInt();
        in.require(ordinal >= 0);
        return new SessionId(instance, ordinal);
    }

    private static long number(WireReader in) {
        return in.getLong(1, Long.MAX_VALUE);
    }

    private Ballot ballot(WireReader in) {
        Ballot ballot = ballotOrNone(in);
        in.require(ballot.round() >= 1);
        return ballot;
    }

    private Ballot ballotOrNone(WireReader in) {
        long round = in.getLong();
        int proposerId = in.getInt();
        long incarnation = in.getLong();
        Ballot last = lastBallot;
        // Nearly all messages name the leader's ballot, so the last decoded ballot is reused instead of allocating a
        // new one.
        if (last.round() == round && last.proposerId() == proposerId && last.incarnation() == incarnation) {
            return last;
        }
        if (round == 0) {
            in.require(proposerId == 0 && incarnation == 0);
            return Ballot.NONE;
        }
        boolean inRange =
                round >= 1 && round <= ProtocolLimits.ROUND_MAX && proposerId >= 0 && proposerId < proposers;
        in.require(inRange);
        if (!inRange) {
            return Ballot.NONE;
        }
        lastBallot = new Ballot(round, proposerId, incarnation);
        return lastBallot;
    }

    private int leaderId(WireReader in) {
        int id = in.getInt();
        in.require(id == LeaderHint.NOBODY || (id >= 0 && id < proposers));
        return id;
    }

    /**
     * Reads a batch. The limit on its length leaves room for the receiver to pass the batch on in a message with more
     * fields.
     */
    private static Bytes batch(WireReader in, int length) {
        in.require(length <= ProtocolLimits.BATCH_BYTES_MAX);
        return in.getBytes(length);
    }

    private static long client(WireReader in) {
        long client = in.getLong();
        in.require(client != 0);
        return client;
    }

    /** Reads an instance number, which may be 0 for "no instance". */
    private static long instance(WireReader in) {
        return in.getLong(0, ProtocolLimits.INSTANCE_MAX);
    }

    private static long first(WireReader in) {
        return in.getLong(1, ProtocolLimits.INSTANCE_MAX);
    }

    private static long notNegative(WireReader in) {
        return in.getLong(0, Long.MAX_VALUE);
    }

    private static LogId logId(WireReader in) {
        long value = in.getLong();
        return value == 0 ? LogId.UNKNOWN : new LogId(value);
    }

    private static LogId knownLogId(WireReader in) {
        LogId id = logId(in);
        in.require(id.isKnown());
        return id;
    }

    private static StorageId storageId(WireReader in) {
        long generation = in.getLong();
        long random = in.getLong();
        in.require(generation >= 1 || (generation == 0 && random == 0));
        return generation == 0 ? StorageId.UNKNOWN : new StorageId(generation, random);
    }

    private static StorageId knownStorageId(WireReader in) {
        StorageId id = storageId(in);
        in.require(id.isKnown());
        return id;
    }
}
