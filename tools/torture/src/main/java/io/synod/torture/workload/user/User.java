package io.synod.torture.workload.user;

import io.synod.model.Write;
import io.synod.model.WriteCall;
import io.synod.torture.application.Outcome;
import io.synod.torture.workload.user.Tally.Count;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** The user of one workload, who has a name in the history and in findings. Thread-safe. */
public final class User {

    /** An attempt to write that has been recorded and has no outcome yet. */
    public record Attempt(Write write, WriteCall call, long beganNanos) {}

    public final String name;
    public final WorkloadContext context;
    public final Tally tally;
    public final Proofs proofs = new Proofs();
    private volatile String lastFailure = "none";

    /** @param name has no blank, and differs from the names of all other users */
    public User(String name, WorkloadContext context, Tally tally) {
        this.name = name;
        this.context = context;
        this.tally = tally;
    }

    /** Records an attempt, before the product can know of it. */
    public Attempt begin(Write write) {
        tally.add(Count.OPEN, write.values().size());
        context.erasable.note(write);
        return new Attempt(write, context.history.write(name, write), System.nanoTime());
    }

    /** Records the outcome of an attempt. */
    public void end(Attempt attempt, Outcome outcome) {
        int values = attempt.write.values().size();
        tally.add(Count.OPEN, -values);
        tally.add(switch (outcome.kind()) {
            case ACKNOWLEDGED -> {
                attempt.call.acknowledged(outcome.log(), outcome.place());
                long nowNanos = System.nanoTime();
                context.deliveries.delivered(values, nowNanos - attempt.beganNanos, nowNanos);
                yield Count.ACKNOWLEDGED;
            }
            case CONFLICT -> {
                attempt.call.conflicted();
                yield Count.CONFLICTED;
            }
            case REFUSED, GONE -> {
                attempt.call.refused();
                yield Count.REFUSED;
            }
            case UNKNOWN, WRONG -> Count.UNKNOWN;
        }, values);
        if (outcome.kind() != Outcome.Kind.ACKNOWLEDGED) {
            failed(outcome.kind(), outcome.why());
        }
    }

    /** Takes note of a failure, and reports it unless the faults of the run can explain it. */
    public void failed(Outcome.Kind kind, String why) {
        lastFailure = why;
        if (kind == Outcome.Kind.WRONG) {
            context.referee.crash(name + " was told what no fault explains: " + why);
        } else if (kind == Outcome.Kind.GONE && context.referee.era() == 0 && !context.hasForgotten()) {
            context.referee.safety(name + " was told that a part of the log is gone, and no store was lost: " + why);
        }
    }

    public String lastFailure() {
        return lastFailure;
    }

    /** Returns a random number from 0 up to, and without, the bound. */
    public static int draw(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }

    /** Sleeps for a random time, so that users do not fall into step. */
    public static void pause(long meanMillis) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(meanMillis / 2 + ThreadLocalRandom.current().nextLong(meanMillis + 1));
    }
}
