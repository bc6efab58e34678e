package io.synod.learner.decision;

import io.synod.learner.output.ReadIndex;
import io.synod.learner.setup.LearnerRules;
import io.synod.learner.setup.LearnerSettings;
import io.synod.learner.view.ReadWait;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.LogId;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.ReadIndexRequest;
import io.synod.protocol.message.ReadIndexResponse;
import io.synod.role.Effects;
import io.synod.role.RoundTripEstimator;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Finds out how far this learner must deliver before it may answer a read (rules M11 to M13). The learner sends the
 * acceptors a <i>question</i>, and each answers with the highest instance that it has accepted.
 *
 * <p>If an instance was delivered anywhere, then a phase-2 quorum (q2 of the N acceptors) has accepted it. Any
 * N - q2 + 1 acceptors include a member of that quorum, so the highest of their answers is at or above that instance.
 * If more acceptors answer, a read uses only the N - q2 + 1 lowest answers. The reason is that an acceptor may report
 * an instance that only it has accepted, and then die. That instance might never be decided, so a read that waited for
 * it might never finish.
 *
 * <p>No leader, lease or clock is involved. One question is in progress at a time, and it serves all reads that began
 * before the question was first sent. While questions follow each other closely, most go first only to the acceptors
 * that have been the quickest, and to the others when they are repeated.
 */
public final class ReadIndexRequests {

    private static final long REPEAT_NANOS_MIN = 5_000_000;
    private static final long REPEAT_NANOS_MAX = 200_000_000;
    /** After this time a question goes to all acceptors again, to find out which are the quickest now. */
    private static final long QUICKEST_NANOS_MAX = 20_000_000;
    private static final int ALL = -1;

    private ClusterLayout layout;
    private Quorums quorums;
    private final LearnerRules rules;
    private final RoundTripEstimator roundTrip = new RoundTripEstimator();

    private @Nullable Memberships memberships;
    /** The number of the newest question that was sent. */
    private long number;
    private long asked;
    private boolean underWay;
    /** Whether a read waits for the next question. */
    private boolean wanted;
    private LogId logId = LogId.UNKNOWN;
    /** The number of the membership whose acceptors are asked. */
    private int askedNumber;
    private int answered;
    /** The acceptors whose answers were the first to suffice, a bit for each, and when all were last asked. */
    private int quickest = ALL;
    private long allAskedNanos;

    /** The lowest instance that each acceptor has named in its answers to the current question, by acceptor id. */
    private final long[] answers = new long[Quorums.ACCEPTORS_MAX];

    /**
     * The last instance that former members decided. A read waits at least until this instance is delivered, because
     * the present acceptors may never have accepted it.
     */
    private long lastOfFormer;

    /** The instance that must be delivered before the reads are served; valid once enough acceptors have answered. */
    private long highest;

    private boolean repeated;
    private long sentNanos;
    private long waitNanos;

    /**
     * @param random picks the number of the first question. A random number keeps a restarted learner from counting
     *     late answers to its old questions
     */
    ReadIndexRequests(LearnerSettings settings, LearnerRules rules, RandomGenerator random) {
        this.layout = settings.layout();
        this.quorums = settings.quorums();
        this.rules = rules;
        this.number = random.nextLong() >>> 2;
    }

    /** Sends all further questions to the acceptors of the newest membership (rule M11). */
    void onMemberships(Memberships newMemberships) {
        memberships = newMemberships;
        layout = newMemberships.newest().layout();
        quorums = newMemberships.newest().quorums();
    }

    private int membershipNumber() {
        return memberships == null ? 0 : memberships.number();
    }

    /**
     * Starts a read, and returns the number of the question that the read waits for. That question is sent at the end
     * of the round. If another question is in progress, the new question is sent after the earlier reads are served.
     */
    public long ask() {
        long serving = rules.servingQuestion(number, underWay);
        wanted |= serving > number;
        return serving;
    }

    void onAnswer(int acceptor, ReadIndexResponse response, long nowNanos) {
        if (!underWay || response.number() != number || !response.logId().equals(logId)
                || !isOfMember(acceptor, response.storageId())) {
            return;
        }
        if (!repeated && answered == 0) {
            roundTrip.onSample(nowNanos - sentNanos);
        }
        answers[acceptor] =
                hasAnswered(acceptor) ? Math.min(answers[acceptor], response.highest()) : response.highest();
        boolean wasAnswered = isAnswered();
        answered |= 1 << acceptor;
        if (isAnswered()) {
            quickest = wasAnswered ? quickest : answered;
            highest = Math.max(lastOfFormer, rules.readsThrough(sortedAnswers(), rules.answersNeeded(quorums)));
        }
    }

    private boolean hasAnswered(int acceptor) {
        return (answered & 1 << acceptor) != 0;
    }

    private long[] sortedAnswers() {
        long[] sorted = new long[Integer.bitCount(answered)];
        for (int acceptor = 0, next = 0; next < sorted.length; acceptor++) {
            if (hasAnswered(acceptor)) {
                sorted[next++] = answers[acceptor];
            }
        }
        Arrays.sort(sorted);
        return sorted;
    }

    /**
     * Whether the newest membership names an acceptor's store. While this log's members are unknown, any store of a
     * configured acceptor counts.
     */
    private boolean isOfMember(int acceptor, StorageId store) {
        Memberships known = memberships;
        return known == null || known.number() == 0 || !known.logId().equals(logId)
                ? layout.acceptorIds().contains(acceptor)
                : rules.isOfMember(known.newest(), acceptor, store);
    }

    private boolean isAnswered() {
        return Integer.bitCount(answered) >= rules.answersNeeded(quorums);
    }

    /** Returns how many questions were asked. */
    long asked() {
        return asked;
    }

    public ReadWait waitAt(long delivered) {
        return new ReadWait(underWay ? Integer.bitCount(answered) : 0, rules.answersNeeded(quorums), highest,
                delivered);
    }

    /**
     * Outputs a {@link ReadIndex} for the reads that may be answered, and sends the question for the reads that wait.
     *
     * @param log the learner's log; no question is sent before the log is known
     * @param delivered the last instance delivered
     */
    void onRound(LogId log, long delivered, long nowNanos, Effects effects) {
        if (underWay && (!log.equals(logId) || rules.asksAgain(askedNumber, membershipNumber()))) {
            // Send the question anew. Answers about a former log refer to other instances, and former members do not
            // know what the new members decide.
            begin(log, nowNanos, effects);
        }
        if (underWay && isAnswered() && delivered >= highest) {
            underWay = false;
            effects.output(new ReadIndex(number, log, delivered));
        }
        if (!underWay && wanted && log.isKnown()) {
            number++;
            asked++;
            wanted = false;
            underWay = true;
            begin(log, nowNanos, effects);
        } else if (nowNanos >= nextDeadlineNanos()) {
            repeated = true;
            waitNanos = Math.min(2 * waitNanos, REPEAT_NANOS_MAX);
            send(ALL, nowNanos, effects);
        }
    }

    private void begin(LogId log, long nowNanos, Effects effects) {
        boolean asksAll = !log.equals(logId) || askedNumber != membershipNumber()
                || nowNanos - allAskedNanos > QUICKEST_NANOS_MAX;
        logId = log;
        answered = 0;
        askedNumber = membershipNumber();
        lastOfFormer = askedNumber > 1 && memberships != null ? memberships.start() - 1 : 0;
        highest = lastOfFormer;
        repeated = false;
        waitNanos = Math.clamp(roundTrip.rtoNanos(), REPEAT_NANOS_MIN, REPEAT_NANOS_MAX);
        send(asksAll ? ALL : quickest, nowNanos, effects);
    }

    /** Asks those of some acceptors that have not answered. */
    private void send(int acceptors, long nowNanos, Effects effects) {
        allAskedNanos = acceptors == ALL ? nowNanos : allAskedNanos;
        sentNanos = nowNanos;
        ReadIndexRequest request = new ReadIndexRequest(number, logId);
        for (int acceptor = 0; acceptor < layout.acceptors(); acceptor++) {
            if ((acceptors & 1 << acceptor) != 0 && !hasAnswered(acceptor) && layout.acceptorIds().contains(acceptor)) {
                effects.send(layout.acceptor(acceptor), request);
            }
        }
    }

    /**
     * Returns the time at which to repeat the question. The question is repeated even after enough acceptors have
     * answered, because each further answer may lower the instance that the read waits for.
     */
    long nextDeadlineNanos() {
        return underWay && Integer.bitCount(answered) < quorums.acceptors() ? sentNanos + waitNanos : Long.MAX_VALUE;
    }
}
