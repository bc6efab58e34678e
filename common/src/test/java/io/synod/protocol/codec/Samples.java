package io.synod.protocol.codec;

import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.ChosenLimits;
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
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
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
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Draws messages whose fields are in range, the ends of the ranges among them. */
final class Samples {

    static final ClusterLayout LAYOUT = new ClusterLayout(3, 3, 2, false);

    private final RandomGenerator random;
    private final int bytesMax;

    Samples(RandomGenerator random, int bytesMax) {
        this.random = random;
        this.bytesMax = bytesMax;
    }

    Message draw() {
        MessageType[] types = MessageType.values();
        return draw(types[random.nextInt(types.length)]);
    }

    Message draw(MessageType type) {
        return switch (type) {
            case PREPARE -> new Prepare(ballot(), first(), logId());
            case PROMISE -> promise();
            case ACCEPT -> new Accept(ballot(), first(), bytes());
            case ACCEPTED -> accepted();
            case PREEMPTED -> new Preempted(ballot(), ballot(), instance());
            case ACCEPT_REFUSED -> new AcceptRefused(ballot(), first(), oneOf(AcceptRefused.Reason.values()));
            case TRIMMED -> new Trimmed(instance());
            case OWN_SESSIONS -> new OwnSessions(
                    Stream.generate(this::sessionId).limit(random.nextInt(OwnSessions.SESSIONS_MAX + 1)).toList());
            case CLOCK_READING -> new ClockReading(1 + instance() % ClockReading.MILLIS_MAX);
            case HEARTBEAT -> new Heartbeat(logId(), ballot(), instance());
            case ACCEPTOR_BEACON -> acceptorState();
            case REGISTER_LEARNER -> new RegisterLearner(logId(), instance(), random.nextBoolean(), false);
            case LEARNER_REGISTERED -> new LearnerRegistered(logId(), instance(), instance(), random.nextBoolean());
            case DEREGISTER_LEARNER -> new DeregisterLearner();
            case RESEND_REQUEST -> repeat();
            case REPROPOSE -> repropose();
            case REPORT -> report();
            case TRIM_REQUEST -> new TrimRequest(logId(),
                    random.nextBoolean() ? instance() : Long.MAX_VALUE, ids(), random.nextLong(Long.MAX_VALUE));
            case TRIM_STATE -> trimState();
            case FORM -> new Form(storageId());
            case FORM_REPLY -> new FormReply(storageId(), storageId(), logId());
            case SUBMIT -> new Submit(logId(), random.nextLong(), bytes());
            case SUBMIT_REFUSED ->
                    new SubmitRefused(random.nextLong(), oneOf(SubmitRefused.Reason.values()), leaderId());
            case LEADER_HINT -> new LeaderHint(leaderId());
            case FORWARD -> new Forward(logId(), random.nextLong() | 1, random.nextLong(), bytes());
            case FORWARD_REFUSED ->
                    new ForwardRefused(
                            random.nextLong() | 1,
                            random.nextLong(),
                            oneOf(SubmitRefused.Reason.values()),
                            leaderId());
            case CHALLENGE -> new Challenge(random.nextLong());
            case CHALLENGE_RESPONSE -> new ChallengeResponse(random.nextLong());
            case LOCATE -> new Locate(new LogId(random.nextLong() | 1), first(), sessionId(), number());
            case LOCATED -> new Located(first(), sessionId(), number(), random.nextInt(5) - 1);
            case LOCATE_KEY ->
                    new LocateKey(new LogId(random.nextLong() | 1), first(), sessionId(), number(), digest());
            case KEY_LOCATED ->
                    new KeyLocated(first(), sessionId(), number(), random.nextInt(3), random.nextInt(5), digest());
            case MEMBERSHIP -> new MembershipUpdate(memberships());
            case HAND_OVER -> new HandOver(oneOf(HandOver.Step.values()),
                    new LogId(random.nextLong() | 1), ballot(), instance(), random.nextLong());
            case LEAVING -> new Leaving();
            case ERASE_REQUEST -> new EraseRequest(new LogId(random.nextLong() | 1), instance(),
                    new LogEntry.Erasure(Bytes.ofUtf8("s".repeat(1 + random.nextInt(255))),
                            new LogPosition(Math.max(1, instance()), random.nextInt(Integer.MAX_VALUE))));
            case RETENTION_REQUEST -> new RetentionRequest(new LogId(random.nextLong() | 1), instance(),
                    new LogEntry.RetentionChange(instance(), new ClusterRetention(ChosenLimits.of(_ -> instance()),
                            ChosenLimits.of(_ -> instance()))));
            case PURGE_REQUEST -> new PurgeRequest(new LogId(random.nextLong() | 1), Math.max(1, instance()));
            case PURGED -> new Purged(new LogId(random.nextLong() | 1), storageId(), instance());
            case ERASURE_QUESTION -> new ErasureQuestion(new LogId(random.nextLong() | 1));
            case ERASURE_ANSWER -> new ErasureAnswer(new LogId(random.nextLong() | 1), instance());
            case LOG_ENDED -> new LogEnded(new LogId(random.nextLong() | 1));
            case READ_INDEX_REQUEST -> new ReadIndexRequest(random.nextLong(), new LogId(random.nextLong() | 1));
            case READ_INDEX_RESPONSE ->
                    new ReadIndexResponse(random.nextLong(), new LogId(random.nextLong() | 1), storageId(), instance());
        };
    }

    private Memberships memberships() {
        Membership first = Membership.configured(Levels.OLDEST, LAYOUT, Quorums.majority(LAYOUT.acceptors()), 1)
                .formed(List.of(storageId(), storageId(), storageId()));
        List<Member> learners = List.of(new Member(7, StorageId.UNKNOWN, "10.0.0.8:7807", "löwe.example:8807"));
        Membership second = new Membership(2, Levels.OLDEST, false, new Quorums(3, 1, 3), 1, first.acceptors(),
                List.of(new Member(3, StorageId.UNKNOWN, "10.0.0.8:7803", "")), learners);
        Memberships memberships = Memberships.formed(first, null);
        return random.nextBoolean() ? memberships
                : memberships.decided(second, Memberships.ALPHA,
                        Math.min(first(), ProtocolLimits.INSTANCE_MAX - Memberships.ALPHA));
    }

    private Digest digest() {
        return new Digest(random.nextLong(), random.nextLong());
    }

    private PromisePage promise() {
        long from = first();
        List<AcceptedEntry> entries = new ArrayList<>();
        long instance = from;
        for (int i = random.nextInt(4); i > 0 && instance < ProtocolLimits.INSTANCE_MAX - 9; i--) {
            entries.add(new AcceptedEntry(instance, ballot(), bytes()));
            instance += 1 + random.nextInt(9);
        }
        long through = random.nextBoolean() ? instance : PromisePage.NOTHING_ABOVE;
        return new PromisePage(ballot(), from, through, entries, instance(), instance(), logId(), storageId(),
                storageIds());
    }

    private List<StorageId> storageIds() {
        List<StorageId> storageIds = new ArrayList<>();
        for (int i = random.nextInt(LAYOUT.acceptors() + 1); i > 0; i--) {
            storageIds.add(random.nextBoolean() ? storageId() : StorageId.UNKNOWN);
        }
        return storageIds;
    }

    private Accepted accepted() {
        Bytes value = bytes();
        return new Accepted(ballot(), first(), value.checksum(), random.nextBoolean() ? value : null);
    }

    private AcceptorBeacon acceptorState() {
        return new AcceptorBeacon(
                storageId(),
                logId(),
                oneOf(AcceptorBeacon.Status.values()),
                random.nextBoolean() ? ballot() : Ballot.NONE,
                random.nextBoolean() ? ballot() : Ballot.NONE,
                random.nextBoolean() ? random.nextLong(1_000_000) : Long.MAX_VALUE,
                instance(),
                instance(),
                instance(),
                random.nextLong(1_000_000),
                random.nextBoolean());
    }

    private ResendRequest repeat() {
        long first = first();
        return new ResendRequest(first, random.nextBoolean() ? first : Long.MAX_VALUE, random.nextBoolean(), false);
    }

    private Repropose repropose() {
        long first = first();
        return new Repropose(first, random.nextBoolean() ? first : Long.MAX_VALUE);
    }

    private Report report() {
        List<PrefixHash> hashes = new ArrayList<>();
        long instance = 0;
        for (int i = random.nextInt(ProtocolLimits.HASHES_MAX + 1); i > 0; i--) {
            instance += (long) ProtocolLimits.HASH_INTERVAL_INSTANCES * (1 + random.nextInt(3));
            hashes.add(new PrefixHash(instance, random.nextLong()));
        }
        return new Report(storageId(), logId(), instance(), hashes);
    }

    private TrimState trimState() {
        List<Long> held = new ArrayList<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            held.add(instance());
        }
        return new TrimState(instance(), instance(), ids(), held);
    }

    private List<Integer> ids() {
        List<Integer> ids = new ArrayList<>();
        for (int id = random.nextInt(4); id < 70 && random.nextBoolean(); id += 1 + random.nextInt(30)) {
            ids.add(id);
        }
        return ids;
    }

    private Ballot ballot() {
        long round =
                switch (random.nextInt(4)) {
                    case 0 -> 1;
                    case 1 -> ProtocolLimits.ROUND_MAX;
                    default -> random.nextLong(1, 1_000_000);
                };
        return new Ballot(round, random.nextInt(LAYOUT.proposers()), random.nextLong());
    }

    private long instance() {
        return random.nextInt(8) == 0 ? 0 : first();
    }

    private long first() {
        return switch (random.nextInt(8)) {
            case 0 -> 1;
            case 1 -> ProtocolLimits.INSTANCE_MAX;
            default -> random.nextLong(1, 1L << (1 + random.nextInt(60)));
        };
    }

    private LogId logId() {
        return random.nextInt(4) == 0 ? LogId.UNKNOWN : new LogId(random.nextLong() | 1);
    }

    private SessionId sessionId() {
        return new SessionId(first(), random.nextBoolean() ? 0 : random.nextInt(Integer.MAX_VALUE));
    }

    private long number() {
        return random.nextBoolean() ? 1 : random.nextLong(1, Long.MAX_VALUE);
    }

    private StorageId storageId() {
        return new StorageId(random.nextLong(1, Long.MAX_VALUE), random.nextLong());
    }

    private int leaderId() {
        return random.nextInt(LAYOUT.proposers() + 1) - 1;
    }

    private Bytes bytes() {
        byte[] array = new byte[random.nextInt(bytesMax + 1)];
        random.nextBytes(array);
        return Bytes.wrap(array);
    }

    private <T> T oneOf(T[] values) {
        return values[random.nextInt(values.length)];
    }
}
