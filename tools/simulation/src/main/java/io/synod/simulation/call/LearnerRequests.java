package io.synod.simulation.call;

import io.synod.node.client.InProcessStreamCalls;
import io.synod.node.reading.StreamChecks;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.EnvelopePage;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.KeyFindings;
import io.synod.simulation.learner.Answer;
import io.synod.simulation.learner.HostedLearner;
import io.synod.simulation.learner.LearnerHttp;
import io.synod.simulation.learner.Refusal;
import io.synod.simulation.world.Host;
import io.synod.submission.StreamCalls;
import io.synod.submission.SubmissionEffect;
import io.synod.submission.outcome.LearnerAnswer;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** The calls of applications that a learner's service answers after a read index, and the questions about streams. */
public final class LearnerRequests {

    /** Shorter than in production, as most times of the simulation are. */
    private static final long TIMEOUT_NANOS = 2_000_000_000L;

    private final LearnerHttp http;

    public LearnerRequests(LearnerHttp http) {
        this.http = http;
    }

    /** Returns a learner as a submission machine names it. */
    StreamCalls named(int learner) {
        return new Checking(learner);
    }

    /** Carries a machine's question to its learner, and the answer back. */
    void ask(Host from, SubmissionEffect.Ask question, Consumer<LearnerAnswer> then) {
        http.call(from, ((Checking) question.learner()).learner, TIMEOUT_NANOS,
                _ -> StreamCalls.ask(question), answer -> then.accept(switch (answer) {
                    case Answer.Ok<LearnerAnswer>(LearnerAnswer.Thrown thrown) -> throw thrown.exception();
                    case Answer.Ok<LearnerAnswer> ok -> ok.value();
                    case Answer.Failed<LearnerAnswer> failed -> new LearnerAnswer.Silent(failed.detail());
                }));
    }

    /**
     * Calls a learner.
     *
     * @param needsPresent whether the learner must first have all that was delivered anywhere before the call
     */
    <T> void call(Host from, int learner, boolean needsPresent, LearnerHttp.Request<T> request,
            Consumer<Answer<T>> then) {
        http.call(from, learner, TIMEOUT_NANOS, service -> {
            if (needsPresent) {
                new StreamChecks(service.part()).awaitPresent();
            } else if (service.log().last() == 0) {
                throw new Refusal(Refusal.Reason.UNAVAILABLE, "the log has not begun yet");
            }
            return request.at(service);
        }, then);
    }

    /** The services that run now. */
    List<HostedLearner> running() {
        return http.running();
    }

    /** Passes a question that has reached a learner to the product's checks. */
    private final class Checking implements StreamCalls {

        private final int learner;

        Checking(int learner) {
            this.learner = learner;
        }

        private StreamCalls checks() {
            return new InProcessStreamCalls(new StreamChecks(Objects.requireNonNull(http.running(learner)).part()));
        }

        @Override
        public AppendFindings check(LogId named, AtomicAppend append)
                throws IOException, InterruptedException, ImpossibleException {
            return checks().check(named, append);
        }

        @Override
        public EnvelopePage envelopes(LogId log, long first) throws IOException {
            return EnvelopePage.read(checks().envelopes(log, first).toBytes());
        }

        @Override
        public KeyFindings findKeys(List<Digest> keys) throws IOException, InterruptedException {
            return KeyFindings.read(checks().findKeys(keys).toBytes());
        }

        @Override
        public String toString() {
            return "learner " + learner;
        }
    }
}
