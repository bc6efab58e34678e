package io.synod.simulation.learner;

import io.synod.simulation.learner.Refusal.Reason;
import io.synod.simulation.option.NetworkOptions;
import io.synod.simulation.process.Life;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.Host;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries HTTP calls to learners. A call is delayed, is refused by a host that is down, and waits while its link is cut
 * or the learner hangs. Whichever learner runs on the host answers, even a learner of a former log.
 */
public final class LearnerHttp {

    private static final long STRAGGLE_NANOS_MAX = 400_000_000L;

    /** Runs on a thread of the learner's process, and may wait there. It refuses the call by throwing. */
    @FunctionalInterface
    public interface Request<T> {
        T at(HostedLearner service) throws IOException, InterruptedException;
    }

    /** As a {@link Request}, but gives its answer to a consumer, at once or later. */
    @FunctionalInterface
    public interface HeldRequest<T> {
        void at(HostedLearner service, Consumer<T> reply) throws IOException, InterruptedException;
    }

    /** One call, which ends with the first of its answer and its timeout. */
    private final class Call<T> {
        private final Life caller;
        private final int learner;
        private final Consumer<Answer<T>> then;
        private boolean isOpen = true;

        Call(Life caller, int learner, Consumer<Answer<T>> then) {
            this.caller = caller;
            this.learner = learner;
            this.then = then;
        }

        void arrive(HeldRequest<T> request) {
            HostedLearner service = services.get(learner);
            if (service == null) {
                end(down(learner).toAnswer());
            } else if (!connects.test(caller.host(), service.host())) {
                again(() -> arrive(request));
            } else if (!service.isRunning()) {
                reply(service, down(learner).toAnswer());
            } else {
                var _ = service.scheduler().start("http", () -> serve(service, request));
                watch(service);
            }
        }

        private void serve(HostedLearner service, HeldRequest<T> request) {
            if (!service.isRunning()) {
                // The process is about to end, and takes no more calls.
                return;
            }
            try {
                request.at(service, value -> reply(service, new Answer.Ok<>(value)));
            } catch (IOException | InterruptedException e) {
                reply(service, new Answer.Failed<>(Reason.UNAVAILABLE, String.valueOf(e.getMessage())));
            } catch (RuntimeException e) {
                reply(service, Refusal.of(e).toAnswer());
            }
        }

        /** A process that ends closes its connections. */
        private void watch(HostedLearner service) {
            events.after(STRAGGLE_NANOS_MAX, () -> {
                if (isOpen && service.isRunning()) {
                    watch(service);
                } else if (isOpen) {
                    reply(service, down(learner).toAnswer());
                }
            });
        }

        private void reply(HostedLearner service, Answer<T> answer) {
            if (connects.test(service.host(), caller.host())) {
                events.after(latencyNanos(), () -> end(answer));
            } else {
                again(() -> reply(service, answer));
            }
        }

        private void again(Runnable attempt) {
            if (isOpen) {
                events.after(Life.LOOK_NANOS, attempt);
            }
        }

        void end(Answer<T> answer) {
            if (isOpen) {
                isOpen = false;
                caller.after(0, () -> then.accept(answer));
            }
        }
    }

    private final EventQueue events;
    private final NetworkOptions options;
    private final SeededRandom random;
    private final BiPredicate<Host, Host> connects;
    private final Map<Integer, HostedLearner> services = new TreeMap<>();

    /** @param connects whether the link from one host to another is open */
    public LearnerHttp(EventQueue events, NetworkOptions options, SeededRandom random,
            BiPredicate<Host, Host> connects) {
        this.events = events;
        this.options = options;
        this.random = random;
        this.connects = connects;
    }

    /** Lets a service answer the calls to its learner's id. */
    void listen(HostedLearner service) {
        services.put(service.learner().id(), service);
    }

    /** Returns the services that run now, by rising id. */
    public List<HostedLearner> running() {
        return services.values().stream().filter(HostedLearner::isRunning).toList();
    }

    /** Returns the service of a learner; null if the learner is down. */
    public @Nullable HostedLearner running(int learner) {
        HostedLearner service = services.get(learner);
        return service != null && service.isRunning() ? service : null;
    }

    /**
     * Calls a learner.
     *
     * @param request runs at the learner, perhaps even after the timeout
     * @param then runs once, outside the rounds of the caller's node, unless the caller's host has gone down
     */
    public <T> void call(Host from, int learner, long timeoutNanos, Request<T> request,
            Consumer<Answer<T>> then) {
        this.<T>callHeld(from, learner, timeoutNanos, (service, reply) -> reply.accept(request.at(service)), then);
    }

    /** As {@link #call}, for a request that gives its answer to a consumer, at once or later. */
    public <T> void callHeld(Host from, int learner, long timeoutNanos,
            HeldRequest<T> request, Consumer<Answer<T>> then) {
        Call<T> call = new Call<>(new Life(events, from), learner, then);
        events.after(latencyNanos(), () -> call.arrive(request));
        events.after(timeoutNanos, () -> call.end(silent(learner).toAnswer()));
    }

    /**
     * Returns a learner's service without any delay, for production code that blocks during a call.
     *
     * @throws Refusal if a call that began now would find the learner down, or would have to wait
     */
    public HostedLearner reach(Host from, int learner) {
        HostedLearner service = services.get(learner);
        if (service == null) {
            throw down(learner);
        }
        if (!connects.test(from, service.host()) || !connects.test(service.host(), from)) {
            throw silent(learner);
        }
        if (!service.isRunning()) {
            throw down(learner);
        }
        if (service.host().isPaused()) {
            throw silent(learner);
        }
        return service;
    }

    private static Refusal down(int learner) {
        return new Refusal(Reason.DOWN, "learner " + learner + " is down");
    }

    private static Refusal silent(int learner) {
        return new Refusal(Reason.SILENT, "learner " + learner + " does not answer");
    }

    boolean connects(Host from, Host to) {
        return connects.test(from, to);
    }

    long latencyNanos() {
        return options.latencyNanosMin() + random.exponential(options.latencyNanosMean())
                + (random.chance(options.straggle()) ? random.between(0, STRAGGLE_NANOS_MAX) : 0);
    }
}
