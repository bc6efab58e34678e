package io.synod.node.acceptor.wal;

/** What the log knows of a segment that a start needs. Not thread-safe. */
final class Segment {

    final long number;
    /** The bytes that its commits take. */
    int end;
    /** The range of the instances that may have their last accept here; empty at first, and once they are copied. */
    long lowest = Long.MAX_VALUE;
    long highest;
    /** The bytes that those accepts would take in commits of their own. An overwritten accept counts too. */
    long acceptBytes;

    Segment(long number) {
        this.number = number;
    }

    void add(long instance, long bytes) {
        lowest = Math.min(lowest, instance);
        highest = Math.max(highest, instance);
        acceptBytes += bytes;
    }
}
