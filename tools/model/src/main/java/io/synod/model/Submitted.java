package io.synod.model;

import java.util.ArrayList;
import java.util.List;

/** A write with all attempts to have it taken. */
final class Submitted {

    /** The value with the given index in a write. */
    record Member(Submitted submitted, int index) {

        Write.Value value() {
            return submitted.write.values().get(index);
        }
    }

    final Write write;
    final List<WriteCall> calls = new ArrayList<>(1);

    Submitted(Write write) {
        this.write = write;
    }

    /** Returns a stand-in for the unknown write of an erased value. It has no calls, and may have begun at any time. */
    static Submitted nameless(Place place, List<String> streams) {
        return new Submitted(Write.of(new Write.Value("erased " + place, streams, null)));
    }

    boolean isNameless() {
        return calls.isEmpty();
    }

    /** Returns the tick of the first attempt. */
    long began() {
        return isNameless() ? 0 : calls.getFirst().began;
    }

    /** Returns how often the write may be in one log. All attempts under a key that is remembered count as one. */
    long copiesMax() {
        long open = calls.stream().filter(WriteCall::mayHaveWritten).count();
        return write.key() == null ? open : Math.min(open, 1 + calls.stream().filter(call -> call.mayRepeat).count());
    }

    /** Returns whether the write may be in the log beside an earlier write under its key. */
    boolean mayShareItsKey() {
        return calls.stream().anyMatch(call -> call.mayRepeat);
    }
}
