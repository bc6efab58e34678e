package io.synod.submission;

import io.synod.client.ValueKey;
import io.synod.client.output.Admission;
import io.synod.client.output.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.role.Deterministic;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the values of calls to the client in the order of the calls, and finds the calls that the client's outcomes
 * belong to. Consecutive calls without keys are passed together, so that their values share a block.
 */
@Deterministic
final class OutstandingCalls {

    /** Receives the outcome of each value once. */
    @FunctionalInterface
    interface Ends {
        void accept(Object caller, int first, int count, ValueOutcome outcome);
    }

    /** A call whose values have not all been passed to the client. */
    private static final class Call {
        private final Object caller;
        private final List<Bytes> values;
        /**
         * How many of the values, counted from the first, are handled. A handled value either has its outcome, or waits
         * for its outcome in {@code pending} or {@code keyed}.
         */
        private int handled;

        Call(Object caller, List<Bytes> values) {
            this.caller = caller;
            this.values = values;
        }
    }

    /**
     * Consecutive values of one call that the client has taken, and that have no keys. This class does not refer to the
     * values, or they would stay in memory until their outcomes are known.
     */
    private static final class Pending {
        private final Object caller;
        /** The serial, and the index in its call, of the first value that has no outcome yet. */
        private long serial;
        private int first;
        private int left;

        Pending(Object caller, long serial, int first, int count) {
            this.caller = caller;
            this.serial = serial;
            this.first = first;
            this.left = count;
        }
    }

    private final Producer client;
    private final Ends ends;
    /** The calls without keys that wait for {@link #flush}. */
    private final List<Call> gathered = new ArrayList<>();
    /** The call with keys that is being passed to the client. {@link #endAll} needs it if the client throws. */
    private @Nullable Call passing;
    /** In the order in which the client took the values. */
    private final ArrayDeque<Pending> pending = new ArrayDeque<>();
    private final PendingKeys keyed;

    OutstandingCalls(Producer client, SubmissionRules rules, Ends ends) {
        this.client = client;
        this.ends = ends;
        this.keyed = new PendingKeys(rules);
    }

    /** Keeps values without keys until the next {@link #flush}. */
    void gather(Object caller, List<Bytes> values) {
        gathered.add(new Call(caller, values));
    }

    /** Passes the gathered calls to the client together. If it refuses them, each call is tried separately. */
    void flush(long nowNanos) {
        if (gathered.isEmpty()) {
            return;
        }
        Admission all = client.submit(gatheredValues(), nowNanos);
        long serial = all.firstSerial();
        for (Call call : gathered) {
            int count = call.values.size();
            if (all.isTaken()) {
                pending.addLast(new Pending(call.caller, serial, 0, count));
                call.handled = count;
                serial += count;
            } else {
                passAlone(call, 0, count, nowNanos);
            }
        }
        gathered.clear();
    }

    private List<Bytes> gatheredValues() {
        if (gathered.size() == 1) {
            return gathered.getFirst().values;
        }
        List<Bytes> values = new ArrayList<>();
        for (Call call : gathered) {
            values.addAll(call.values);
        }
        return values;
    }

    /**
     * Passes {@code count} values of one call, from the index {@code from} on. If a value is too large, each value is
     * passed by itself, so that only the oversized value is refused.
     */
    private void passAlone(Call call, int from, int count, long nowNanos) {
        Admission admission = client.submit(call.values.subList(from, from + count), nowNanos);
        RefusalReason refusal = admission.refusal();
        if (refusal == null) {
            pending.addLast(new Pending(call.caller, admission.firstSerial(), from, count));
        } else if (refusal == RefusalReason.TOO_LARGE && count > 1) {
            for (int i = 0; i < count; i++) {
                passAlone(call, from + i, 1, nowNanos);
            }
        } else {
            ends.accept(call.caller, from, count, new ValueOutcome.Refused(refusal));
        }
        call.handled = from + count;
    }

    /**
     * Passes values with keys to the client, after the gathered calls.
     *
     * @param known the outcomes of the values that must not be submitted, by their indexes
     * @param mayShare whether a value may share the outcome of an equal one, which the log may have judged already
     */
    void pass(Object caller, List<Bytes> values, List<ValueKey> keys, Map<Integer, ValueOutcome> known,
            boolean mayShare, long nowNanos) {
        Call call = new Call(caller, values);
        passing = call;
        flush(nowNanos);
        for (int i = 0; i < keys.size(); i++) {
            int at = i;
            Consumer<ValueOutcome> outcome = told -> ends.accept(caller, at, 1, told);
            ValueOutcome given = known.isEmpty() ? null : known.get(i);
            if (given != null) {
                outcome.accept(given);
            } else if (!mayShare || !keyed.join(keys.get(i), outcome)) {
                Admission admission = client.submit(keys.get(i), values.get(i), nowNanos);
                RefusalReason refusal = admission.refusal();
                if (refusal == null) {
                    keyed.begin(admission.firstSerial(), keys.get(i), outcome);
                } else {
                    outcome.accept(new ValueOutcome.Refused(refusal));
                }
            }
            call.handled = i + 1;
        }
        passing = null;
    }

    /**
     * Takes an outcome of the client. The outcomes of values without a key arrive in the order in which the client took
     * the values. The outcomes of values with a key arrive one by one, in any order.
     */
    void onOutcome(long firstSerial, int count, ValueOutcome outcome) {
        if (count == 1 && keyed.complete(firstSerial, outcome)) {
            return;
        }
        int done = 0;
        while (done < count) {
            Pending next = pending.peekFirst();
            if (next == null || next.serial != firstSerial + done) {
                return;
            }
            int step = Math.min(count - done, next.left);
            ends.accept(next.caller, next.first, step, outcome.further(done));
            next.serial += step;
            next.first += step;
            next.left -= step;
            if (next.left == 0) {
                pending.removeFirst();
            }
            done += step;
        }
    }

    /** Gives an outcome to every value that has none, also if the client has thrown in the middle of a call. */
    void endAll(ValueOutcome outcome) {
        for (Pending next = pending.pollFirst(); next != null; next = pending.pollFirst()) {
            ends.accept(next.caller, next.first, next.left, outcome);
        }
        keyed.completeAll(outcome);
        if (passing != null) {
            gathered.add(passing);
            passing = null;
        }
        for (Call call : gathered) {
            if (call.handled < call.values.size()) {
                ends.accept(call.caller, call.handled, call.values.size() - call.handled, outcome);
            }
        }
        gathered.clear();
    }
}
