package io.synod;

/**
 * What a command of an {@link Aggregate} decides.
 *
 * @param result is returned to the command's caller once the append is in the log
 * @param append the events, or {@link Append#empty} to write nothing
 */
public record Decision<R, T>(R result, Append<? extends T> append) {

    /** Returns a decision that writes nothing. */
    public static <R, T> Decision<R, T> of(R result) {
        return new Decision<>(result, Append.<T>empty());
    }

    /** Returns a decision that writes events. */
    public static <R, T> Decision<R, T> of(R result, Append<? extends T> append) {
        return new Decision<>(result, append);
    }
}
