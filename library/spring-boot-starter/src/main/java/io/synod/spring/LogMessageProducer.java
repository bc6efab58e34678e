package io.synod.spring;

import io.micrometer.observation.ObservationRegistry;
import io.synod.Codec;
import io.synod.Log;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.spring.container.BookmarkCursor;
import io.synod.spring.container.Endpoint;
import io.synod.spring.container.ListenerContainer;
import io.synod.spring.container.StreamPatterns;
import io.synod.spring.observation.HandlerObservations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.integration.endpoint.MessageProducerSupport;
import org.springframework.integration.metadata.MetadataStore;
import org.springframework.integration.support.MessageBuilder;
import org.springframework.messaging.Message;

/**
 * An inbound channel adapter that sends a message for each value of the log, or of some streams, in the order of the
 * log. The adapter stores its position in a metadata store or as a consumer of the log, and continues from that
 * position after a restart. After a crash, it may send the last messages again. Thread-safe.
 *
 * <p>The adapter sends no message for an erased value, since a message needs a payload. It never skips another value.
 * If a handler, the codec, the metadata store or the cluster fails, the adapter logs the failure and shows it in the
 * application's health. It then tries the same value again, after a wait that grows to ten seconds. But if a handler
 * fails and the adapter has an error channel, the failed message goes to that channel, and the adapter continues with
 * the next value.
 */
public final class LogMessageProducer<T> extends MessageProducerSupport implements HealthPart {

    /** The header with the {@link Position} of a value. */
    public static final String POSITION = "synod_position";

    /**
     * The header that says when a value was appended. It holds the log's time as an {@link Instant}. The header is
     * absent if the value has no time.
     */
    public static final String TIME = "synod_time";

    /**
     * The header with the names of a value's streams; absent if it has none. Its name deliberately differs from
     * {@link LogMessageHandler#STREAMS}. Otherwise an outbound adapter in the same flow would append each value back to
     * the streams that it came from.
     */
    public static final String RECEIVED_STREAMS = "synod_receivedStreams";

    /**
     * The message header that holds a map of all headers stored with the value in the log. It is absent if the value
     * has no headers.
     */
    public static final String RECEIVED_HEADERS = "synod_receivedHeaders";

    /**
     * The header with the epoch at which the adapter owns its consumer, as a {@code Long}. Each later owner has a
     * higher one. It is absent if the adapter is no consumer, or the cluster gives consumers no owners.
     */
    public static final String EPOCH = "synod_epoch";

    private final Log<byte[]> log;
    private final Codec<T> codec;
    private final @Nullable MetadataStore positions;
    private final String key;
    private volatile List<String> streams = List.of();
    private volatile Duration lease = Duration.ofSeconds(10);
    private volatile Duration hungAfter = Duration.ofSeconds(60);
    private volatile HeaderPatterns headerPatterns = HeaderPatterns.NONE;
    private volatile @Nullable ListenerContainer container;

    /**
     * Creates an adapter that stores its position in a metadata store. If no position is stored yet, the adapter begins
     * with the earliest value that is retained.
     *
     * @param log the log to read
     * @param positions the store in which the adapter keeps its position
     * @param key the key of the position in that store
     */
    public LogMessageProducer(Log<T> log, MetadataStore positions, String key) {
        this(key, log, Objects.requireNonNull(positions, "positions"));
    }

    /**
     * Creates an adapter that stores its position as a {@linkplain Log#consumer consumer}, so that operators can see
     * how far behind the adapter is. A new consumer begins with the earliest value that is retained. Of the adapters
     * with one name, one sends messages and the others stand by. After a reset of the consumer, the adapter continues
     * from the new position.
     *
     * @param log the log to read
     * @param consumer the consumer's name
     * @throws IllegalArgumentException if the name exceeds a limit, which the message names
     */
    public LogMessageProducer(Log<T> log, String consumer) {
        this(consumer, log, null);
        var unused = log.consumer(consumer);
    }

    private LogMessageProducer(String key, Log<T> log, @Nullable MetadataStore positions) {
        this.log = log.withCodec(Codec.BYTES);
        this.codec = log.codec();
        this.positions = positions;
        this.key = key;
    }

    /**
     * Restricts the adapter to the values of some streams. Call this method while the adapter is stopped.
     *
     * @param names names of streams, and prefixes that end in an asterisk
     * @throws IllegalArgumentException if a name exceeds a limit, which the message names
     */
    public void setStreams(String... names) {
        var unused = StreamPatterns.viewOf(log, names);
        streams = List.of(names);
    }

    /**
     * Sets the {@linkplain io.synod.LogConsumer#lease lease} of the consumer, from the next start on. The default is
     * 10 seconds.
     *
     * @throws IllegalStateException if the adapter is no consumer
     */
    public void setLease(Duration lease) {
        if (positions != null) {
            throw new IllegalStateException("an adapter with a metadata store has no lease");
        }
        var unused = log.consumer(key).lease(lease);
        this.lease = lease;
    }

    /** Sets how long a message may take until the health is down, from the next start on. The default is a minute. */
    public void setHungAfter(Duration hungAfter) {
        if (!hungAfter.isPositive()) {
            throw new IllegalArgumentException("hungAfter is " + hungAfter + "; must be more than zero");
        }
        this.hungAfter = hungAfter;
    }

    /**
     * Selects which headers of a value are copied to the value's message. The headers {@code traceparent} and
     * {@code tracestate} are always copied. Headers that control a flow, such as {@code replyChannel}, are never
     * copied. The message header {@link #RECEIVED_HEADERS} holds all headers of the value in any case.
     *
     * @param patterns names of headers, in which an asterisk matches any characters
     * @throws IllegalArgumentException if a pattern is the name of a header that is never copied
     */
    public void setHeaderPatterns(String... patterns) {
        headerPatterns = new HeaderPatterns(patterns);
    }

    @Override
    public String getComponentType() {
        return "synod:inbound-channel-adapter";
    }

    /** Returns one line that says why the adapter makes no progress, or null if the adapter is working or stopped. */
    @Override
    public @Nullable String problem() {
        ListenerContainer current = container;
        if (current == null) {
            return null;
        }
        String hung = current.activity().hung();
        return hung != null ? hung : current.activity().stuck();
    }

    @Override
    protected void doStart() {
        super.doStart();
        String[] names = streams.toArray(String[]::new);
        MetadataStore store = positions;
        HandlerObservations observations = observations();
        ListenerContainer started = new ListenerContainer(new Endpoint(key, "the adapter '" + key + "'",
                StreamPatterns.viewOf(log, names),
                store != null ? null : () -> log.consumer(key).streams(names).lease(lease).hungAfter(hungAfter),
                claim -> store != null ? cursorIn(store, names.length > 0)
                        : BookmarkCursor.inLog(Objects.requireNonNull(claim), null),
                (one, epoch) -> observations.observe(key, one, () -> sendMessage(messageOf(one.getFirst(), epoch))),
                1, 0, hungAfter, null), true);
        container = started;
        started.start();
    }

    /** If Spring Integration observes this adapter, it continues the trace by itself. */
    private HandlerObservations observations() {
        BeanFactory beans = getBeanFactory();
        return new HandlerObservations(isObserved() || beans == null ? ObservationRegistry.NOOP
                : beans.getBeanProvider(ObservationRegistry.class).getIfUnique(() -> ObservationRegistry.NOOP));
    }

    /** Waits up to 20 seconds until the current message is handled and the position is stored. */
    @Override
    protected void doStop() {
        ListenerContainer ending = container;
        container = null;
        if (ending != null) {
            ListenerContainer.stop(List.of(ending));
        }
        super.doStop();
    }

    private Message<T> messageOf(StreamEntry<byte[]> entry, long epoch) {
        MessageBuilder<T> message = MessageBuilder.withPayload(codec.decode(entry.value()));
        HeaderPatterns patterns = headerPatterns;
        entry.headers().forEach((name, text) -> {
            if (HeaderPatterns.isOfTrace(name) || patterns.matches(name)) {
                message.setHeader(name, text);
            }
        });
        return message.setHeader(POSITION, entry.position()).setHeader(EPOCH, epoch == 0 ? null : epoch)
                .setHeader(TIME, entry.time().equals(Instant.EPOCH) ? null : entry.time())
                .setHeader(RECEIVED_STREAMS, entry.streams().isEmpty() ? null : entry.streams())
                .setHeader(RECEIVED_HEADERS, entry.headers().isEmpty() ? null : entry.headers()).build();
    }

    private BookmarkCursor cursorIn(MetadataStore store, boolean movesWhenIdle) {
        return new BookmarkCursor(() -> {
            String stored = store.get(key);
            return stored == null ? null : Position.parse(stored);
        }, next -> store.put(key, next.toString()), movesWhenIdle);
    }
}
