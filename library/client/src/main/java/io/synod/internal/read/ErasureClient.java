package io.synod.internal.read;

import io.synod.connection.ChannelEndedException;
import io.synod.internal.Failure;
import io.synod.internal.read.learner.ErasureState;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.LearnerFault.Kind;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.StreamLimits;
import io.synod.read.LogEnd;
import io.synod.read.PageRequest;
import io.synod.read.ReadRequest;
import io.synod.read.ReadStart;
import io.synod.response.ErasureList;
import io.synod.response.ProblemType;
import io.synod.submission.concurrent.HedgedCalls;
import io.synod.submission.concurrent.HostPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Makes erasures and asks about them, at whichever learner serves. Thread-safe. */
public record ErasureClient(Learners learners) {

    /** No instance has so many values, so an erasure up to this index covers its whole instance. */
    private static final int INDEX_MAX = 999_999_999;

    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /**
     * Erases a stream, and returns once a learner has delivered the erasure.
     *
     * <p>Every request names the last position. A request that a slow learner carries out after this call has returned
     * would otherwise erase values that were appended since.
     *
     * @param log the log of {@code upTo}; unknown for the present log
     * @param upTo the last position to erase; null for all that was delivered anywhere before the call
     * @throws IllegalArgumentException if the name is not that of one stream
     * @throws Failure.Denied if the erasure was refused
     * @throws Failure.LogGone if the position is of another log
     * @throws Failure.OutcomeUnknown if the erasure may have been made
     * @throws Failure if no learner serves, so that nothing was erased. It has a cause only if none has answered
     */
    public ErasureState erase(String stream, LogId log, @Nullable LogPosition upTo) throws InterruptedException {
        var unused = StreamLimits.stream(stream);
        HedgedCalls.Answered<LearnerCalls, LogEnd> first =
                learners.ask(learners.beginningWith(null), LearnerCalls::presentEnd, ErasureClient::failureOf);
        LogEnd end = first.answer();
        LogId of = log.isKnown() ? log : end.log();
        LogPosition last = upTo == null ? new LogPosition(end.instance(), INDEX_MAX) : upTo;
        Failure denied = null;
        Failure unknown = null;
        // The calls are not hedged, since every erasure that is decided makes all members go through their files.
        Queue<LearnerCalls> turns = new ArrayDeque<>(learners.beginningWith(first.node()));
        for (LearnerCalls learner = turns.poll(); learner != null; learner = turns.poll()) {
            try {
                return learner.erase(stream, of, last);
            } catch (LearnerException e) {
                Failure failure = failureOf(learner, e);
                if (!(failure instanceof Failure.Denied)) {
                    unknown = unknown == null ? failure : unknown;
                } else if (e.kind() == Kind.UNSUPPORTED || e.is(ProblemType.NO_STORE)) {
                    denied = failure;
                } else if (unknown == null) {
                    throw e.kind() == Kind.CONFLICT && !of.equals(end.log())
                            ? new Failure.LogGone(String.valueOf(failure.getMessage())) : failure;
                }
            } catch (IOException e) {
                if (unknown == null && e instanceof ChannelEndedException) {
                    // The connection leads to another learner now.
                    turns.add(learner);
                }
                unknown = unknown == null ? new Failure("no learner answers (" + learner + ": " + e + ")") : unknown;
            }
        }
        throw unknown == null ? Objects.requireNonNull(denied) : new Failure.OutcomeUnknown(
                "the erasure may have been made, and repeating it does no harm: " + unknown.getMessage()
                        + (denied == null ? "" : "; " + denied.getMessage()));
    }

    /**
     * Asks all learners about an erasure, and returns the most advanced answer. A learner that is cut off misses
     * members that have long finished.
     *
     * @param log the erasure's log; unknown for any
     * @param instance the erasure's instance, or {@link LearnerCalls#LATEST_ERASURE}
     * @throws Failure.LogGone if the learners have another log
     * @throws Failure if no learner gives an answer
     */
    public ErasureState ask(LogId log, long instance) throws InterruptedException {
        List<HedgedCalls.Outcome<LearnerCalls, ErasureState>> outcomes =
                learners.reads().<LearnerCalls, ErasureState>all(learners.all(), learner -> {
                    if (instance == LearnerCalls.LATEST_ERASURE) {
                        // A learner that lags would name an earlier erasure, which may be complete.
                        var unused = learner.presentEnd();
                    }
                    ErasureState state = learner.erasure(instance);
                    if (!state.log().isKnown()) {
                        throw new IOException("it does not know its log yet");
                    }
                    return state;
                }, GRACE_NANOS);
        List<ErasureState> answers = new ArrayList<>();
        for (HedgedCalls.Outcome<LearnerCalls, ErasureState> outcome : outcomes) {
            if (outcome instanceof HedgedCalls.Answered(var unused, ErasureState state)) {
                answers.add(state);
            }
        }
        if (answers.isEmpty()) {
            throw Learners.failureAmong(outcomes, ErasureClient::failureOf);
        }
        return answers.stream().filter(state -> !log.isKnown() || log.equals(state.log()))
                .min(Comparator.comparingInt(state -> state.missing().size()))
                .orElseThrow(() -> new Failure.LogGone("the cluster has changed from log " + log + " to log "
                        + answers.getFirst().log() + ", which may lack the erasure; erase the stream again"));
    }

    /**
     * Asks until an erasure is complete or the time is up, and returns the last answer. Learners that are down
     * meanwhile do not end the wait.
     *
     * @param news is told of each incomplete state that misses other members than the state before
     * @throws Failure.LogGone if the learners have another log
     * @throws Failure.Denied if the token is refused
     * @throws Failure if no learner answers the last question
     */
    public ErasureState await(ErasureState known, Duration timeout, Consumer<ErasureState> news)
            throws InterruptedException {
        long deadline = System.nanoTime() + Math.clamp(TimeUnit.NANOSECONDS.convert(timeout), 0, Long.MAX_VALUE / 2);
        ErasureState state = known;
        for (HostPolicy policy = new HostPolicy(); !state.isComplete();) {
            long pause = policy.nextPauseNanos();
            long left = deadline - System.nanoTime();
            TimeUnit.NANOSECONDS.sleep(Math.min(pause, left));
            boolean isLast = left <= pause;
            try {
                List<String> before = state.missing();
                state = ask(known.log(), known.instance());
                if (!state.isComplete() && !state.missing().equals(before)) {
                    news.accept(state);
                }
            } catch (Failure e) {
                if (isLast || e instanceof Failure.LogGone || e instanceof Failure.Denied) {
                    throw e;
                }
            }
            if (isLast) {
                break;
            }
        }
        return state;
    }

    /**
     * Returns a page of the erasures after an instance. The last page reaches as far as anything was delivered before
     * the call, and its {@code next} says how far that is.
     *
     * @param streams any that the caller may read
     * @throws Failure if no learner gives an answer
     */
    public ErasureList list(long after, List<String> streams) throws InterruptedException {
        PageRequest probe =
                new PageRequest(ReadRequest.of(ReadStart.Edge.LATEST, LogId.UNKNOWN, streams), false, 1, null);
        return learners.<ErasureList>ask(learners.beginningWith(null), learner -> {
            long end = learner.page(probe).last();
            ErasureList page = learner.erasuresAfter(after);
            return page.more() ? page : new ErasureList(page.logId(), page.erasures(), Math.max(end, page.next()),
                    false, page.complete(), page.gaps(), page.inherited(), page.stale());
        }, (learner, why) -> new Failure(why.reason(), why)).answer();
    }

    private static Failure failureOf(LearnerCalls learner, LearnerException why) {
        String reason = why.reason();
        return switch (why.kind()) {
            case NO_TOKEN -> new Failure.NotErased(
                    learner + " refuses the token, or has got "
                            + "none; an erasure needs an operator's token (synod.token-file, or a command's"
                            + " --token-file)");
            case FORBIDDEN -> new Failure.NotErased(reason + "; an erasure needs an operator's token");
            case UNSUPPORTED, WRONG_REQUEST, CONFLICT -> new Failure.NotErased(reason);
            default -> new Failure(reason);
        };
    }
}
