package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.protocol.LogId;
import io.synod.submission.ValueOutcome;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Holds the calls that wait at one copy: for the copy to be ready, for the copy to reach an instance, or for a result.
 * Thread-safe. It has no thread and no clock of its own, so the simulation runs it too.
 */
public final class CopyCalls {

    private final CopyMachine machine;
    private final ConcurrentHashMap<Long, Call> calls = new ConcurrentHashMap<>();
    private final CopyProgress progress = new CopyProgress();
    private final CallGate gate;

    /** @param nanoTime the clock of the machine */
    public CopyCalls(CopyMachine machine, LongSupplier nanoTime) {
        this.machine = machine;
        this.gate = new CallGate(nanoTime);
    }

    public CopyProgress progress() {
        return progress;
    }

    public CallGate gate() {
        return gate;
    }

    /** Has a call wait for the result that the machine gives under this number. */
    public void add(long number, Call call) {
        calls.put(number, call);
    }

    /** Forgets a call whose command was not submitted. */
    void remove(long number) {
        calls.remove(number);
    }

    /** Takes the outcome of the value that holds a call's command. */
    public void onOutcome(long number, Call call, ValueOutcome outcome) {
        Failure failure = Failure.of(outcome);
        if (outcome instanceof ValueOutcome.Decided decided) {
            call.decided(decided.log(), decided.instance());
            failure = progress.hasLeft(decided.log()) ? ofFormerLog() : machine.whyUnanswered(decided.instance());
        }
        if (failure != null) {
            fail(number, failure);
        }
    }

    /** Completes the calls that an effect concerns. Callers' code follows on that, so no lock may be held. */
    public void carryOut(CopyEffect.ForCalls effect) {
        switch (effect) {
            case CopyEffect.Answer(long number, CallResult result) -> {
                Call call = calls.remove(number);
                if (call != null) {
                    call.complete(result);
                }
            }
            case CopyEffect.Applied applied -> reach(applied.log(), applied.instance());
            case CopyEffect.Fail(long number, Failure why) -> fail(number, why);
            case CopyEffect.FailThrough(long instance, Failure why) -> calls.forEach((number, call) -> {
                if (call.isWithin(instance)) {
                    fail(number, why);
                }
            });
            case CopyEffect.FailQueries(Failure why) -> progress.failWaiting(why);
            case CopyEffect.FailUnsent(long beforeNanos, Failure why) -> gate.failBefore(beforeNanos, why);
            case CopyEffect.Stopped(Failure why) -> {
                progress.fail(why);
                gate.end(why);
            }
        }
    }

    private void reach(LogId log, long instance) {
        boolean isOtherLog = !log.equals(progress.log());
        progress.reach(log, instance);
        if (isOtherLog) {
            calls.forEach((number, call) -> {
                if (progress.hasLeft(call.log())) {
                    fail(number, ofFormerLog());
                }
            });
        }
    }

    private static Failure ofFormerLog() {
        return new Failure.OutcomeUnknown(
                "the command was decided in a log that a recovery has replaced, and the new log may lack it");
    }

    /** Fails a call, unless it has its result. */
    void fail(long number, Failure why) {
        Call call = calls.remove(number);
        if (call != null) {
            call.completeExceptionally(why);
        }
    }
}
