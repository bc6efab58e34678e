package io.synod.simulation.application;

import io.synod.internal.Failure;
import io.synod.internal.read.ReaderHealth;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.replicate.copy.CopyMachine;
import io.synod.internal.replicate.copy.LoadStep;
import io.synod.internal.replicate.snapshot.SnapshotStore;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.simulation.learner.Answer;
import io.synod.simulation.learner.Pages;
import io.synod.simulation.learner.Refusal;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Takes the {@link LoadStep}s of one copy, as the copy's own thread does in production. It reads the log in pages from
 * the learner that {@link ReaderHealth} chooses.
 */
final class CopyReader {

    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The codes with which a learner's WebSocket is closed. */
    private static final int LOST = 1_006;
    private static final int OTHER_LOG = 4_409;
    private static final int GONE = 4_410;

    private final SimulatedProcess process;
    private final ObjectCheck check;
    private final CopyMachine machine;
    private final Runnable carryOutEffects;
    private final CompletableFuture<Boolean> present;
    private final int pageValuesMax;
    private final long lagNanosMean;
    private ReaderHealth<Integer> health = new ReaderHealth<>(0);
    private LogId log = LogId.UNKNOWN;
    private LogPosition next = new LogPosition(1, 0);

    /** @param present is completed once the machine knows where the log ends */
    CopyReader(SimulatedProcess process, ObjectCheck check, CopyMachine machine, Runnable carryOutEffects,
            CompletableFuture<Boolean> present) {
        this.process = process;
        this.check = check;
        this.machine = machine;
        this.carryOutEffects = carryOutEffects;
        this.present = present;
        this.pageValuesMax = process.random().pick(64, 1_000, 1_000);
        this.lagNanosMean = TimeUnit.MILLISECONDS.toNanos(process.random().pick(10, 50, 200));
    }

    void start() {
        decide(machine::start);
    }

    /** Gives the machine the result of a step, and takes the step that the machine returns. */
    private void decide(Supplier<LoadStep> result) {
        LoadStep step;
        try {
            step = result.get();
        } catch (Failure e) {
            step = machine.onFailed(e);
        }
        carryOutEffects.run();
        switch (step) {
            case LoadStep.Look look -> process.after(look.pauseNanos(), () -> look(look.ofAnyFormat()));
            case LoadStep.Fetch fetch -> process.after(fetch.pauseNanos(), () -> fetch(fetch.needsHistory()));
            case LoadStep.Open open -> open(open);
            case LoadStep.Read _ -> process.after(process.random().exponential(lagNanosMean), this::read);
            case LoadStep.End _ -> {}
        }
    }

    private void look(boolean ofAnyFormat) {
        new SnapshotTask<>(process, check.object(),
                store -> Optional.ofNullable(ofAnyFormat ? store.askNewestOfAnyFormat() : store.askNewest()),
                newest -> decide(() -> machine.onLooked(newest.orElse(null))), this::failed).run(_ -> {});
    }

    private void fetch(boolean needsHistory) {
        SnapshotCheck.Search search = check.snapshots().searching(process);
        Set<Integer> unanswering = new HashSet<>();
        LogId clientLog = process.host().presentLog();
        new SnapshotTask<>(process, check.object(), store -> store.newest(() -> clientLog, needsHistory), found -> {
            SnapshotStore.Snapshot snapshot = found.snapshot();
            search.found(snapshot == null ? 0 : snapshot.instance(), unanswering);
            check.snapshots().passedOver(process, found);
            decide(() -> machine.onFound(found));
        }, why -> {
            if (why instanceof Failure.LogGone) {
                search.found(0, unanswering);
            }
            failed(why);
        }).run(unanswering::add);
    }

    private void failed(Exception why) {
        decide(() -> why instanceof Failure failure ? machine.onFailed(failure)
                : machine.onNotFound(String.valueOf(why.getMessage())));
    }

    private void open(LoadStep.Open step) {
        process.note("reads log " + step.log() + " from instance " + step.instance() + " on");
        health = new ReaderHealth<>(process.random().nextInt(process.host().learners().size()));
        log = step.log();
        next = new LogPosition(step.instance(), 0);
        CompletableFuture<Boolean> waited = present.copy();
        process.after(step.presentNanos(), () -> waited.complete(false));
        process.when(waited, _ -> {
            health.prefer(process.host().presentLog(), log);
            decide(machine::onOpened);
        }, this::failed);
    }

    private void read() {
        List<Integer> learners = process.host().learners();
        LogId named = log;
        LogPosition from = next;
        process.shared().http().<Pages.Page>callHeld(process.host().host(), health.policy().choose(learners),
                SILENCE_NANOS, (learner, reply) -> serve(learner.pages(), named, from, reply), answer -> {
                    switch (answer) {
                        case Answer.Ok<Pages.Page> ok ->
                                process.after(0, () -> decide(() -> give(ok.value(), learners)));
                        case Answer.Failed<Pages.Page> refusal -> process.after(
                                health.policy().nextPauseNanos(),
                                () -> decide(() -> ended(refusal, learners)));
                    }
                });
    }

    /** Runs at the learner, and stands for a subscription. It answers when there is news, or after a second. */
    private void serve(Pages served, LogId named, LogPosition from, Consumer<Pages.Page> reply) {
        Pages.Page page = served.read(named, from, pageValuesMax, null);
        if (!page.next().equals(from) || page.log().isKnown() && !page.log().equals(named)) {
            reply.accept(page);
            return;
        }
        process.shared().events().after(WAIT_NANOS, () -> reply.accept(page));
        served.whenDelivered(from.instance(), () -> {
            try {
                reply.accept(served.read(named, from, pageValuesMax, null));
            } catch (Refusal _) {
                // The next call gets the refusal.
                reply.accept(page);
            }
        });
    }

    private LoadStep give(Pages.Page page, List<Integer> learners) {
        int learner = health.policy().choose(learners);
        if (health.passesOver(page.log(), () -> learners)) {
            process.note("passes over learner " + learner + ", which delivers log " + page.log());
            return machine.onRead(health.isLacking());
        }
        health.onValues();
        health.policy().onServed();
        log = page.log().isKnown() ? page.log() : log;
        for (Pages.Value value : page.values()) {
            machine.onValue(log, value.instance(), value.index(), value.stamp(),
                    ByteBuffer.wrap(value.bytes().toByteArray()));
            check.applied(process, log, value, machine.object());
        }
        next = page.next();
        if (next.index() == 0) {
            machine.onComplete(log, next.instance());
        }
        boolean isBehind = machine.isBehind(process.host().presentLog(), process.newestPoint());
        if (health.onRead(isBehind, learners, next.toString(), process.nowNanos())) {
            process.note("leaves learner " + learner + ", which brings nothing from " + next + " on");
        }
        return machine.onRead(health.isLacking());
    }

    private LoadStep ended(Answer.Failed<?> refusal, List<Integer> learners) {
        int code = switch (refusal.reason()) {
            case OTHER_LOG -> OTHER_LOG;
            case GONE -> GONE;
            default -> LOST;
        };
        if (code != LOST || health.isLacking()) {
            process.note("is refused by learner " + health.policy().choose(learners) + ": " + refusal.detail());
        }
        health.onEnded(new LearnerException(code, refusal.detail()).fault(), learners, next.toString(),
                process.nowNanos());
        return machine.onRead(health.isLacking());
    }
}
