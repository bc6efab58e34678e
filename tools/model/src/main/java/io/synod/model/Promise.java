package io.synod.model;

/** What Synod promises to applications. Each promise holds within a log, including the part that the log inherited. */
public enum Promise {
    /**
     * All answers name the same value at a place, and a log that has ended takes no further value. No read goes on at a
     * place of another log, unless that place was inherited.
     */
    ONE_LOG,
    /** An acknowledged write is in the log, whole and at the place that its caller was told. */
    ACKNOWLEDGED,
    /** The log has only values that somebody submitted and that were not refused. */
    REFUSED,
    /** A write is in the log at most once, and an idempotency key stands for one write. */
    ONCE,
    /** A write lies behind everything that was known when it began, and behind the earlier writes of its session. */
    ORDER,
    /** The conditions of a write hold at its place and name only places that its log has. A conflict has a cause. */
    CONDITION,
    /** A read returns exactly the selected values of its range, in order. It passes for whole only if it is. */
    COMPLETE_READ,
    /** A linearizable read returns every selected value that was known when the read began. */
    LINEARIZABLE_READ,
    /**
     * A command of an aggregate writes directly after the values of its state. A decision counts only on a state that
     * its stream has had, with every value that was known when the command was called.
     */
    COMMAND,
    /**
     * A command's result is that of the decision that was written. A call whose key was written before is told so, with
     * the place of that write, and no other call is.
     */
    ANSWER,
    /** Each call of a replicated object takes effect once, at a moment between the call and its answer. */
    LINEARIZABLE_OBJECT,
    /** A lock has one holder at a time, and each holder has a higher fencing number than all earlier holders. */
    LOCK,
    /** A consumer has one result for each of its values. */
    CONSUMER,
    /** A consumer has one owner at a time, and each owner has a higher epoch than all earlier owners. */
    ONE_OWNER,
    /** No move succeeds that began after a higher epoch was granted, or after a later reset was acknowledged. */
    FENCED_MOVE,
    /**
     * A reset begins a generation. Its owners get the values in order from its origin on, and pass only those that are
     * handled, parked, skipped or erased.
     */
    GENERATION,
    /**
     * A value is erased only if an erasure reaches it, and it keeps its place and its streams. A learner that has
     * delivered the erasure gives its bytes to nobody. No update or command that is called after the erasure was
     * acknowledged decides on the value.
     */
    ERASURE
}
