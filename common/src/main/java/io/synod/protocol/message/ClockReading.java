package io.synod.protocol.message;

/**
 * Acceptor to proposers: the time on the acceptor's wall clock. From protocol level 3 on, it is sent with each
 * {@link AcceptorBeacon}.
 *
 * @param millis milliseconds since 1970, from 1 to {@link #MILLIS_MAX}
 */
public record ClockReading(long millis) implements ProposerMessage {

    /**
     * The latest valid reading, which is the end of the year 9999. The bound keeps sums of readings from overflowing.
     */
    public static final long MILLIS_MAX = 253_402_300_799_999L;
}
