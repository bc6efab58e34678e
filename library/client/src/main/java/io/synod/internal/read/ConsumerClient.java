package io.synod.internal.read;

import io.synod.internal.Failure;
import io.synod.internal.read.learner.ConsumerAction;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.Learners;
import io.synod.response.ProblemType;
import io.synod.submission.StreamCalls;
import io.synod.submission.concurrent.HedgedCalls;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes the calls about one consumer, at whichever learner serves. Thread-safe. */
public final class ConsumerClient {

    /** A learner that runs gives some answer after three seconds. */
    public static final Duration ANSWER_MAX = Duration.ofSeconds(4);

    private static final int BUSY = 429;

    private final Supplier<Learners> learners;
    private final String name;
    private final HedgedCalls hedged = new HedgedCalls();
    private volatile @Nullable LearnerCalls preferred;

    /** @param learners gives the present learners without waiting, on any thread */
    public ConsumerClient(Supplier<Learners> learners, String name) {
        this.learners = learners;
        this.name = name;
    }

    public String name() {
        return name;
    }

    /**
     * Asks each learner at most once. A renewal or a release goes to the next learner as soon as one is slow. Other
     * calls go to one learner at a time, since two claims of one owner would end each other's epochs.
     *
     * @param wait how long one learner may take
     * @throws Failure if the call is refused for a reason that no {@link ConsumerReply} stands for
     */
    public ConsumerReply call(ConsumerAction action, Duration wait) throws InterruptedException {
        List<LearnerCalls> all = learners.get().beginningWith(preferred);
        boolean isHedged = action instanceof ConsumerAction.Renew || action instanceof ConsumerAction.Release;
        String why = "";
        for (List<LearnerCalls> asked : isHedged ? List.of(all) : all.stream().map(List::of).toList()) {
            HedgedCalls.Outcome<LearnerCalls, ConsumerReply> last =
                    hedged.<LearnerCalls, ConsumerReply>first(asked, one -> ask(one, action, wait)).getLast();
            if (last instanceof HedgedCalls.Answered(LearnerCalls learner, ConsumerReply reply)) {
                preferred = learner;
                return reply;
            }
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (last instanceof HedgedCalls.Failed(LearnerCalls learner, IOException e)) {
                why = (e instanceof LearnerException ? "" : learner + ": ") + StreamCalls.why(e);
            }
        }
        return new ConsumerReply.Unanswered(why);
    }

    private ConsumerReply ask(LearnerCalls learner, ConsumerAction action, Duration wait)
            throws IOException, InterruptedException {
        try {
            return new ConsumerReply.Done(learner.consumer(name, action, wait));
        } catch (LearnerException e) {
            return replyTo(action, e);
        }
    }

    private static ConsumerReply replyTo(ConsumerAction action, LearnerException refusal) throws IOException {
        String why = refusal.reason();
        int status = refusal.code();
        if (refusal.is(ProblemType.OWNED)) {
            return new ConsumerReply.Owned(why.substring(Math.max(0, why.indexOf("the consumer '"))));
        }
        if (refusal.is(ProblemType.FENCED)) {
            return new ConsumerReply.Fenced(why);
        }
        if (action instanceof ConsumerAction.Delete && status == HttpURLConnection.HTTP_NOT_FOUND) {
            return new ConsumerReply.Unsupported(why);
        }
        if (refusal.is(ProblemType.OTHER_LOG) || refusal.is(ProblemType.GONE)) {
            throw new Failure.LogGone(why);
        }
        // A proxy may have no route for a moment, or may have chosen a service that is no learner.
        boolean isMisrouted = status == HttpURLConnection.HTTP_NOT_FOUND || status == HttpURLConnection.HTTP_BAD_METHOD;
        if (isMisrouted || status >= HttpURLConnection.HTTP_INTERNAL_ERROR || status == BUSY
                || status == HttpURLConnection.HTTP_CLIENT_TIMEOUT) {
            throw refusal;
        }
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED || status == HttpURLConnection.HTTP_FORBIDDEN) {
            return new ConsumerReply.Unsupported("an owner needs a submitter's token (" + why + ")");
        }
        throw new Failure(why);
    }
}
