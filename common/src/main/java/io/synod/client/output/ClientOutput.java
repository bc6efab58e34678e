package io.synod.client.output;

import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.role.Output;

/**
 * The outcomes of submitted values. Each value gets exactly one of {@link Decided}, {@link Refused} and
 * {@link Unknown}. A producer numbers its values from 1, and one outcome covers a range of these serial numbers
 * (<i>serials</i>). Within a producer, outcomes come in the order of the serials. Only the outcome of a value with an
 * idempotency key may come out of order.
 */
public sealed interface ClientOutput extends Output {

    /**
     * The index of the producer, from 0. A producer is an ordered sequence of the client's values, with its own
     * session.
     */
    int producer();

    /**
     * Reports that values of one submit call were decided, and delivered consecutively in one instance. A value with an
     * idempotency key may have been submitted and delivered before, and the outcome then gives that earlier position.
     *
     * @param producer the producer
     * @param firstSerial the serial of the first value
     * @param count how many values, 1 or more
     * @param log the log that delivered them. An outcome may wait for a learner's answer until the client is in
     *     another log, which need not have the values
     * @param instance the instance that delivered them
     * @param firstIndex the index of the first value among all values that the instance delivered, from 0; the other
     *     values follow it. Negative if the index is unknown. That happens if other clients' values come first in the
     *     instance, and no learner has reported how many of them there are
     * @param latencyNanos the time from the submit call to now, in nanoseconds
     */
    record Decided(int producer, long firstSerial, int count, LogId log, long instance, int firstIndex,
            long latencyNanos)
            implements ClientOutput {

        public Decided withFirstIndex(int index) {
            return at(instance, index);
        }

        public Decided at(long newInstance, int index) {
            return new Decided(producer, firstSerial, count, log, newInstance, index, latencyNanos);
        }
    }

    /** Reports that some values were definitely not delivered, and never will be; {@link RefusalReason} says why. */
    record Refused(int producer, long firstSerial, int count, RefusalReason reason) implements ClientOutput {}

    /**
     * The outcome of some values is unknown. They may be in the log already, or may still be decided.
     *
     * @param producer the producer
     * @param firstSerial the serial of the first value
     * @param count how many values, 1 or more
     * @param session the session that they were sent in
     * @param firstNumber the number of the first value in that session; the other values follow it
     */
    record Unknown(int producer, long firstSerial, int count, SessionId session, long firstNumber)
            implements ClientOutput {}

    /** A session was opened, so the producer's values are sent from now on. */
    record SessionOpened(int producer, SessionId session) implements ClientOutput {}

    /** A session has ended, or was given up; the producer opens a new session automatically. */
    record SessionLost(int producer, SessionId session) implements ClientOutput {}
}
