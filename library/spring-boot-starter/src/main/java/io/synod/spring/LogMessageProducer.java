package io.synod.spring;

import io.synod.Entry;
import io.synod.Log;
import io.synod.LogReader;
import io.synod.Position;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.endpoint.MessageProducerSupport;
import org.springframework.integration.metadata.MetadataStore;
import org.springframework.integration.support.MessageBuilder;

/**
 * An inbound channel adapter: sends a message for each value of the log, in their order. It keeps in a metadata store how far it is, and goes on
 * there after a restart; after a crash, the last messages may come again.
 */
public final class LogMessageProducer<T> extends MessageProducerSupport {

    /** The header with the {@link Position} of a value. */
    public static final String POSITION = "synod_position";

    private static final Duration WAIT = Duration.ofSeconds(1);
    private static final long STORE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Log<T> log;
    private final MetadataStore positions;
    private final String key;
    private volatile @Nullable LogReader<T> reader;

    /**
     * Makes an adapter, which begins with the earliest value that is retained.
     *
     * @param log what to read
     * @param positions where it keeps how far it is
     * @param key its name there
     */
    public LogMessageProducer(Log<T> log, MetadataStore positions, String key) {
        this.log = log;
        this.positions = positions;
        this.key = key;
    }

    @Override
    public String getComponentType() {
        return "synod:inbound-channel-adapter";
    }

    @Override
    protected void doStart() {
        super.doStart();
        String stored = positions.get(key);
        LogReader<T> opened = stored == null ? log.readAll() : log.read(Position.parse(stored));
        reader = opened;
        Thread.ofPlatform().name("synod-" + key).daemon().start(() -> forward(opened));
    }

    @SuppressWarnings("ReferenceEquality") // until this reader is another one, or none
    private void forward(LogReader<T> from) {
        Position next = null;
        long storedNanos = System.nanoTime();
        try {
            while (reader == from) {
                Entry<T> entry = from.poll(next == null ? WAIT : Duration.ZERO);
                if (entry != null) {
                    sendMessage(
                            MessageBuilder.withPayload(entry.value()).setHeader(POSITION, entry.position()).build());
                    next = entry.position().next();
                }
                if (next != null && (entry == null || System.nanoTime() - storedNanos > STORE_NANOS)) {
                    positions.put(key, next.toString());
                    storedNanos = System.nanoTime();
                    next = null;
                }
            }
            if (next != null) {
                positions.put(key, next.toString());
            }
        } catch (InterruptedException ignored) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            logger.error(e, () -> "stopped reading the log for '" + key + "'; start this adapter again to go on");
            stop();
        }
    }

    @Override
    protected void doStop() {
        LogReader<T> opened = reader;
        reader = null;
        if (opened != null) {
            opened.close();
        }
        super.doStop();
    }
}
