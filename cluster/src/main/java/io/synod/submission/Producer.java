package io.synod.submission;

import io.synod.client.Client;
import io.synod.client.ValueKey;
import io.synod.client.output.Admission;
import io.synod.client.output.EnvelopesNeeded;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.EnvelopePage;
import java.util.List;

/**
 * The producer of a {@link Client} to which a {@link SubmissionMachine} submits. A producer is an ordered sequence of
 * values with its own session. All callers of a machine use one producer, so that their values can share log entries
 * and datagrams. Only the thread that runs the client may call these methods.
 */
public interface Producer {

    /** As {@link Client#submit(int, List, long)}. */
    Admission submit(List<Bytes> values, long nowNanos);

    /** As {@link Client#submit(int, ValueKey, Bytes, long)}. */
    Admission submit(ValueKey key, Bytes value, long nowNanos);

    /** As {@link Client#expectLog}. */
    boolean expectLog(LogId log);

    /** As {@link Client#next}, if the client is in the given log; otherwise 0. */
    long nextIn(LogId log);

    /** Returns whether a learner relays the values. That learner looks up their idempotency keys itself (rule U6). */
    default boolean isRelayed() {
        return false;
    }

    /** Says that values are about to come, so that a producer without a session may open one meanwhile. */
    default void expectValues() {}

    /** As {@link Client#enableCatchUp}. A producer without a learner of its own never has to catch up. */
    default void enableCatchUp() {}

    /** As {@link Client#onEnvelopes}. */
    default void onEnvelopes(EnvelopesNeeded request, EnvelopePage page) {}

    /** As {@link Client#onNoEnvelopes}. */
    default void onNoEnvelopes(EnvelopesNeeded request, String why) {}

    /** Returns the producer of a client that has the given number, from 0. */
    static Producer of(Client client, int producer) {
        return new Producer() {
            @Override
            public Admission submit(List<Bytes> values, long nowNanos) {
                return client.submit(producer, values, nowNanos);
            }

            @Override
            public Admission submit(ValueKey key, Bytes value, long nowNanos) {
                return client.submit(producer, key, value, nowNanos);
            }

            @Override
            public boolean expectLog(LogId log) {
                return client.expectLog(log);
            }

            @Override
            public long nextIn(LogId log) {
                return client.logId().equals(log) ? client.next() : 0;
            }

            @Override
            public void enableCatchUp() {
                client.enableCatchUp();
            }

            @Override
            public void onEnvelopes(EnvelopesNeeded request, EnvelopePage page) {
                client.onEnvelopes(request, page);
            }

            @Override
            public void onNoEnvelopes(EnvelopesNeeded request, String why) {
                client.onNoEnvelopes(request, why);
            }
        };
    }
}
