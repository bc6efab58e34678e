package io.synod.node.learner.index;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.protocol.Bytes;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.LabeledValue;
import java.util.HashMap;
import java.util.Map;

/**
 * The place of a stream's last value in some part of the log.
 *
 * @param name the stream's name in UTF-8
 * @param index the value's index in its instance
 * @param millis the log's time at the instance, in milliseconds since 1970; 0 if the instance has no time
 */
public record StreamEnd(Bytes name, long instance, int index, long millis) {

    /** The index in an entry that version 0.3.0 wrote. Only the log knows the index and the time of such an entry. */
    static final int INDEX_UNKNOWN = -1;

    /** Returns the ends of all streams in one instance, by name. The names share the array of the batch. */
    public static Map<Bytes, StreamEnd> allIn(Delivered delivered) {
        Map<Bytes, StreamEnd> ends = new HashMap<>();
        long millis = LogEntry.Timestamp.of(delivered.batch());
        for (ValueRun run : delivered.runs()) {
            int index = run.firstIndex();
            for (Bytes value : run.values()) {
                LabeledValue labeled = LabeledValue.of(value);
                if (labeled != null) {
                    for (Bytes name : labeled.streams()) {
                        ends.put(name, new StreamEnd(name, delivered.instance(), index, millis));
                    }
                }
                index++;
            }
        }
        return ends;
    }
}
