package io.synod.simulation.disk;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.record.LogRecords;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.stream.Stream;

/** What a {@link SimulatedIndexEngine} has on its disk. */
final class IndexFiles {

    final NavigableMap<byte[], byte[]> live = SimulatedIndexEngine.newRecords();

    /** The records that were replaced or deleted, and that no purge has reached. */
    final List<Map.Entry<byte[], byte[]>> dead = new ArrayList<>();

    /** Returns the live and the dead records of a table of excerpts. */
    List<Delivered> excerpts() {
        return Stream.concat(live.entrySet().stream(), dead.stream()).filter(record -> record.getKey()[0] == 'e')
                .map(record -> LogRecords.read(
                        ByteBuffer.wrap(record.getKey()).getLong(record.getKey().length - Long.BYTES),
                        record.getValue()))
                .toList();
    }
}
