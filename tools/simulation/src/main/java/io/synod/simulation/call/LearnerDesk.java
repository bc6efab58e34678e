package io.synod.simulation.call;

import io.synod.learner.ConsumerPosition;
import io.synod.learner.ReadPoint;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Place;
import io.synod.protocol.stream.StreamFilter;
import io.synod.role.Output;
import io.synod.simulation.learner.Answer;
import io.synod.simulation.learner.LearnerHttp;
import io.synod.simulation.learner.LearnerService;
import io.synod.simulation.learner.Refusal;
import io.synod.simulation.learner.ServedLog;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.Host;
import io.synod.submission.AppendOutcome;
import io.synod.submission.LearnerAnswer;
import io.synod.submission.StreamCalls;
import io.synod.submission.SubmissionEffect;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** The calls of applications that a learner's service answers after a read point, and the questions about streams. */
public final class LearnerDesk implements ClusterListener {

    /** Shorter than in production, as most times of the simulation are. */
    private static final long TIMEOUT_NANOS = 2_000_000_000L;

    /** After this many pages a search says how far it has come. */
    private static final int SEARCH_PAGES_MAX = 2;
    private static final int SEARCH_PAGE_VALUES = 200;

    private record Waiting(long question, Runnable action) {}

    private final LearnerHttp http;
    /** The calls that wait for a read point, by the index of the learner's host. */
    private final Map<Integer, ArrayDeque<Waiting>> waiting = new HashMap<>();

    public LearnerDesk(LearnerHttp http) {
        this.http = http;
    }

    /** Returns a learner as a submission machine names it. */
    StreamCalls named(int learner) {
        return new Checking(learner);
    }

    /** Carries a machine's question to its learner, and the answer back. */
    void ask(Host from, SubmissionEffect.Ask question, Consumer<LearnerAnswer> then) {
        call(from, ((Checking) question.learner()).learner,
                service -> question instanceof SubmissionEffect.AskCheck
                        || service.learner().logState().level() < Levels.LINKS,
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
     * @param request runs at the learner, and may throw a {@link Refusal}
     */
    <T> void call(Host from, int learner, Predicate<LearnerService> needsPresent, Function<LearnerService, T> request,
            Consumer<Answer<T>> then) {
        http.<Answer<T>>callHeld(from, learner, TIMEOUT_NANOS, (service, reply) -> {
            Runnable serve = () -> reply.accept(answer(service, request));
            if (needsPresent.test(service)) {
                service.host()
                        .execute((_, _) -> waiting.computeIfAbsent(service.host().index(), _ -> new ArrayDeque<>())
                                .add(new Waiting(service.learner().askReadPoint(), serve)));
            } else {
                serve.run();
            }
        }, carried -> then.accept(switch (carried) {
            case Answer.Ok<Answer<T>> ok -> ok.value();
            case Answer.Failed<Answer<T>> failed -> new Answer.Failed<>(failed.reason(), failed.detail());
        }));
    }

    private static <T> Answer<T> answer(LearnerService service, Function<LearnerService, T> request) {
        if (service.log().last() == 0) {
            return new Answer.Failed<>(Refusal.Reason.UNAVAILABLE, "the log has not begun yet");
        }
        try {
            return new Answer.Ok<>(request.apply(service));
        } catch (Refusal refusal) {
            return refusal.toAnswer();
        }
    }

    /** The services that run now. */
    List<LearnerService> running() {
        return http.running();
    }

    @Override
    public void output(Host host, Output output) {
        if (output instanceof ReadPoint point) {
            ArrayDeque<Waiting> calls = waiting.get(host.index());
            while (calls != null && !calls.isEmpty() && calls.getFirst().question <= point.question()) {
                calls.removeFirst().action.run();
            }
        }
    }

    @Override
    public void hostDown(Host host) {
        waiting.remove(host.index());
    }

    /** Answers questions from what a learner has at the moment, once a question has reached the learner. */
    private final class Checking implements StreamCalls {

        private final int learner;

        Checking(int learner) {
            this.learner = learner;
        }

        private LearnerService service() {
            return Objects.requireNonNull(http.running(learner));
        }

        @Override
        public int streamLevel() {
            return service().learner().logState().level();
        }

        @Override
        public AppendFindings check(LogId named, AtomicAppend append) throws IOException, ImpossibleException {
            ServedLog log = service().log();
            try {
                append.positions().forEach(position -> log.requireSameLog(named, position));
                Place beyond = append.positionBeyond(log.last() + 1);
                if (beyond != null) {
                    throw new ImpossibleException(AppendOutcome.Obstacle.BEYOND_THE_END, beyond.toString());
                }
                List<ConsumerPosition> all = service().learner().logState().consumers();
                return new AppendFindings(log.logId(),
                        append.conditions().stream().map(condition -> search(log, condition)).toList(),
                        append.moves().stream()
                                .map(move -> all.stream().filter(one -> one.name().equals(move.consumer()))
                                        .map(ConsumerPosition::position).findAny().orElse(Place.NOWHERE))
                                .toList(),
                        all.size());
            } catch (Refusal refusal) {
                if (refusal.reason() == Refusal.Reason.OTHER_LOG) {
                    throw new ImpossibleException(AppendOutcome.Obstacle.OTHER_LOG, refusal.toString());
                }
                throw new IOException(refusal);
            }
        }

        @Override
        public String toString() {
            return "learner " + learner;
        }
    }

    private static AppendFindings.Finding search(ServedLog log, AtomicAppend.Condition condition) {
        StreamFilter filter = StreamFilter.of(List.of(condition.stream()));
        Place next = new Place(Math.max(1, condition.since().instance()), condition.since().index());
        if (next.instance() < log.first()) {
            return new AppendFindings.Finding(AppendFindings.Kind.GONE, new Place(log.first(), 0));
        }
        for (int pages = 0; pages < SEARCH_PAGES_MAX && next.instance() <= log.last(); pages++) {
            ServedLog.Page page = log.page(LogId.UNKNOWN, next, SEARCH_PAGE_VALUES);
            for (ServedLog.Value value : page.values()) {
                if (filter.matches(LabeledValue.of(value.bytes()))) {
                    return new AppendFindings.Finding(AppendFindings.Kind.CHANGED,
                            new Place(value.instance(), value.index()));
                }
            }
            next = page.next();
        }
        return new AppendFindings.Finding(AppendFindings.Kind.UNCHANGED, next);
    }
}
