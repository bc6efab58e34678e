package io.synod.protocol.message;

/**
 * Acceptor to proposers: the time on the acceptor's wall clock. It is sent with each beacon from protocol level 3 on.
 *
 * @param millis milliseconds since 1970, from 1 to {@link #MILLIS_MAX}
 */
public record ClockReading(long millis) implements ProposerMessage {

    /** The end of the year 9999. Sums of such times do not overflow. */
    public static final long MILLIS_MAX = 253_402_300_799_999L;
}
