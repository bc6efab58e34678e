package io.synod.protocol;

import org.jspecify.annotations.Nullable;

/**
 * Names a client's session by the place in the log where it was opened.
 *
 * @param instance the instance that holds the opening entry
 * @param ordinal the position of the opening entry among the entries of that instance, from 0
 */
public record SessionId(long instance, int ordinal) implements Comparable<SessionId> {

    @Override
    public int compareTo(SessionId other) {
        int byInstance = Long.compare(instance, other.instance);
        return byInstance != 0 ? byInstance : Integer.compare(ordinal, other.ordinal);
    }

    @Override
    public int hashCode() {
        return (int) Mixing.mix(instance * 31 + ordinal);
    }

    @Override
    public String toString() {
        return instance + "/" + ordinal;
    }

    /** This method is written out, because linking a generated one slows a node's start. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SessionId that && instance == that.instance && ordinal == that.ordinal;
    }
}
