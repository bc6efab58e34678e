package io.synod.spring.container;

import io.synod.ConsumerClaim;
import io.synod.LogConsumer;
import io.synod.LogStream;
import io.synod.StreamEntry;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a container runs.
 *
 * @param title names the endpoint in messages, such as {@code the listener 'seats'}
 * @param consumers makes the consumer to claim, once for each start; null if the endpoint is no consumer
 * @param cursors makes the cursor of a claim, which is null if the endpoint is no consumer
 * @param handler decodes and handles 1 to {@code batchSize} values at an epoch
 * @param parkAfter after how many failed attempts a value is parked; 0 for never
 * @param store null if the endpoint is no listener
 */
public record Endpoint(String name, String title, LogStream<byte[]> stream,
        @Nullable Supplier<LogConsumer<byte[]>> consumers, Function<@Nullable ConsumerClaim<byte[]>, Cursor> cursors,
        ObjLongConsumer<List<StreamEntry<byte[]>>> handler, int batchSize, int parkAfter,
        Duration hungAfter, @Nullable PositionStore store) {

    boolean isOutranked() {
        return store != null && store.isOutranked();
    }
}
