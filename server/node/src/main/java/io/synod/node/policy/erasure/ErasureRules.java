package io.synod.node.policy.erasure;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import java.util.List;

/**
 * Holds the decisions that an erasure's correctness depends on. Each decision is a method of its own, so that a test
 * can override the method and break the rule on purpose.
 */
class ErasureRules {

    /** Returns whether an erasure of the values before a place reaches the value at another place (rule E2). */
    boolean reaches(LogPosition before, LogPosition position) {
        return position.isBefore(before);
    }

    /** Returns the streams through which a value can be erased, which are all of its streams (rule E2). */
    List<Bytes> streamsThatErase(List<Bytes> streams) {
        return streams;
    }

    /** Returns whether the copies that deliver nothing are erased too. They have the same bytes (rule E3). */
    boolean erasesUndelivered() {
        return true;
    }

    /**
     * Returns whether a copy stays if it waited for its turn and then delivered a value that is not erased, or if it
     * still waits. A replay takes the value from that copy (rule E3).
     */
    boolean sparesBuffered() {
        return true;
    }

    /** Returns the form in which a batch is kept after values in it were erased. It has its head (rule E4). */
    Bytes kept(Bytes rewritten) {
        return rewritten;
    }
}
