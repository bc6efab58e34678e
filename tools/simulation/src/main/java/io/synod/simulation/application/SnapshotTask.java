package io.synod.simulation.application;

import io.synod.checkpoint.Checkpoint;
import io.synod.cluster.http.Endpoint.Body;
import io.synod.internal.Failure;
import io.synod.internal.read.learner.HttpLearner;
import io.synod.internal.read.learner.SnapshotCalls;
import io.synod.internal.read.learner.SnapshotWaiting;
import io.synod.internal.replicate.snapshot.SnapshotStore;
import io.synod.learner.state.ObjectHistory;
import io.synod.node.learner.call.CheckpointCalls;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.learner.Answer;
import io.synod.simulation.learner.LearnerHttp;
import io.synod.simulation.learner.Refusal;
import io.synod.submission.concurrent.HedgedCalls;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a blocking method of {@link SnapshotStore} without a thread. Where the method would wait, it is abandoned. When
 * the answer has come, the method runs again from its beginning, and is given the earlier answers from a record. That
 * works because the method depends on nothing but those answers.
 */
final class SnapshotTask<T> implements SnapshotWaiting {

    /** As long as {@link HttpLearner} waits. */
    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A call of the store. */
    interface Code<T> {
        T run(SnapshotStore store) throws IOException, InterruptedException;
    }

    /** Abandons the code, which lacks an answer. */
    private static final class Pending extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Pending() {
            super(null, null, false, false);
        }
    }

    /** The place of a wait in the code. The branch is null, or names a call that runs beside others. */
    private record Wait(@Nullable Branch branch, int step) {}

    private record Branch(Wait fork, int number) {}

    private record Loaded(LogId log, byte[] bytes) {}

    private final SimulatedProcess process;
    private final SnapshotStore store;
    private final Code<T> code;
    private final Consumer<T> done;
    private final Consumer<Exception> failed;
    private final Map<Wait, Object> answers = new HashMap<>();
    private final Set<Wait> begun = new HashSet<>();
    private final Map<Wait, Long> forkNanos = new HashMap<>();
    private boolean hasEnded;
    private IntConsumer unanswering = _ -> {};
    private Wait next = new Wait(null, 0);

    /** @param failed takes the {@link IOException} or the {@link Failure} that the code throws */
    SnapshotTask(SimulatedProcess process, String object, Code<T> code, Consumer<T> done, Consumer<Exception> failed) {
        this.process = process;
        this.store = process.shared().machines().snapshots(
                process.host().learners().stream().<SnapshotCalls>map(CalledLearner::new).toList(), object, this);
        this.code = code;
        this.done = done;
        this.failed = failed;
    }

    /** @param failedAt is told each learner to which a call fails */
    void run(IntConsumer failedAt) {
        unanswering = failedAt;
        resume();
    }

    /** Runs the code as far as it has answers. */
    private void resume() {
        if (hasEnded) {
            // A call that was not waited for has ended.
            return;
        }
        next = new Wait(null, 0);
        T result;
        try {
            result = code.run(store);
        } catch (Pending _) {
            return;
        } catch (IOException | Failure e) {
            hasEnded = true;
            failed.accept(e);
            return;
        } catch (InterruptedException e) {
            throw RunFailure.crash(process.toString(), e);
        }
        hasEnded = true;
        done.accept(result);
    }

    @SuppressWarnings("unchecked") // each run of the code makes the same call at the same place
    private <R> R await(Consumer<Consumer<R>> begin) {
        Wait place = next;
        next = new Wait(place.branch, place.step + 1);
        Object known = answers.get(place);
        if (known != null) {
            return (R) known;
        }
        if (begun.add(place)) {
            begin.accept(answer -> {
                answers.put(place, answer);
                resume();
            });
        }
        throw new Pending();
    }

    @Override
    public void sleep(long millis) {
        this.<Boolean>await(wake -> process.after(TimeUnit.MILLISECONDS.toNanos(millis), () -> wake.accept(true)));
    }

    @Override
    @SuppressWarnings("unchecked") // each run of the code makes the same call at the same place
    public <R> List<HedgedCalls.Outcome<SnapshotCalls, R>> all(List<? extends SnapshotCalls> learners,
            HedgedCalls.Call<SnapshotCalls, R> call, long graceNanos) throws InterruptedException {
        Wait fork = next;
        List<HedgedCalls.Outcome<SnapshotCalls, R>> outcomes =
                (List<HedgedCalls.Outcome<SnapshotCalls, R>>) answers.get(fork);
        if (outcomes == null) {
            long tookNanos = process.nowNanos() - forkNanos.computeIfAbsent(fork, _ -> process.nowNanos());
            outcomes = new ArrayList<>();
            for (SnapshotCalls learner : learners) {
                next = new Wait(new Branch(fork, outcomes.size()), 0);
                outcomes.add(outcomeAt(learner, call));
            }
            List<SnapshotCalls> late =
                    outcomes.stream().filter(HedgedCalls.Late.class::isInstance).map(one -> one.node()).toList();
            if (!late.isEmpty()) {
                if (graceNanos == Long.MAX_VALUE
                        || outcomes.stream().noneMatch(HedgedCalls.Answered.class::isInstance)) {
                    throw new Pending();
                }
                next = new Wait(new Branch(fork, learners.size()), 0);
                sleep(TimeUnit.NANOSECONDS.toMillis(graceNanos + 2 * tookNanos));
                late.forEach(learner -> unanswering.accept(((SnapshotTask<?>.CalledLearner) learner).id));
            }
            answers.put(fork, outcomes);
        }
        next = new Wait(fork.branch, fork.step + 1);
        return outcomes;
    }

    private static <R> HedgedCalls.Outcome<SnapshotCalls, R> outcomeAt(SnapshotCalls learner,
            HedgedCalls.Call<SnapshotCalls, R> call) throws InterruptedException {
        try {
            return new HedgedCalls.Answered<>(learner, call.at(learner));
        } catch (IOException e) {
            return new HedgedCalls.Failed<>(learner, e);
        } catch (Pending _) {
            return new HedgedCalls.Late<>(learner);
        }
    }

    /** The counterpart of {@link HttpLearner}. */
    private final class CalledLearner implements SnapshotCalls {
        private final int id;

        CalledLearner(int id) {
            this.id = id;
        }

        private <R> Answer<R> ask(LearnerHttp.Request<R> request) {
            return await(then -> process.call(id, ANSWER_NANOS, request, then));
        }

        private <R> R valueOf(Answer<R> answer) throws IOException {
            return switch (answer) {
                case Answer.Ok<R> ok -> ok.value();
                case Answer.Failed<R> refusal -> {
                    unanswering.accept(id);
                    throw new IOException(refusal.reason() + " " + refusal.detail());
                }
            };
        }

        @Override
        public long firstInstance() throws IOException {
            return valueOf(ask(learner -> learner.log().first()));
        }

        @Override
        public Newest newestSnapshot(String name) throws IOException {
            Answer<Newest> answer = ask(learner -> {
                Checkpoint newest = learner.part().calls().checkpoints().latest(name);
                return new Newest.Has(newest.instance(),
                        Duration.ofMillis(learner.log().clock().presentMillis() - newest.timeMillis()));
            });
            return switch (answer) {
                case Answer.Failed<Newest> refusal when refusal.reason() == Refusal.Reason.NO_STORE ->
                        new Newest.KeepsNothing();
                case Answer.Failed<Newest> refusal when refusal.reason() == Refusal.Reason.NOT_FOUND ->
                        new Newest.None();
                default -> valueOf(answer);
            };
        }

        @Override
        public LogId loadSnapshot(String name, long instance, OutputStream into) throws IOException {
            Loaded found = valueOf(ask(learner -> {
                CheckpointCalls calls = learner.part().calls().checkpoints();
                Checkpoint checkpoint = calls.at(name, instance);
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                calls.writeTo(checkpoint, bytes);
                return new Loaded(checkpoint.logId(), bytes.toByteArray());
            }));
            into.write(found.bytes);
            return found.log;
        }

        @Override
        public @Nullable ObjectHistory historyOf(String object) throws IOException {
            return valueOf(ask(learner -> Optional.ofNullable(learner.part().calls().states().historyOf(object))))
                    .orElse(null);
        }

        @Override
        public void storeSnapshot(String name, LogId log, long instance, Body state) throws IOException {
            Bytes bytes = Bytes.wrap(state.source().get().readAllBytes());
            var _ = valueOf(ask(learner -> learner.checkpoints().upload(name, log, instance, bytes)));
        }

        @Override
        public String howToStore(String name, String text) {
            return "store '" + text + "' as the checkpoint '" + name + "' of " + this;
        }

        @Override
        public String toString() {
            return "learner " + id;
        }
    }
}
