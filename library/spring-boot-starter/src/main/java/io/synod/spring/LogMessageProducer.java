package io.synod.spring;

import io.synod.ConflictException;
import io.synod.Log;
import io.synod.LogReader;
import io.synod.LogStream;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.submission.ConsumerPace;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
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

    private static final Duration WAIT = Duration.ofSeconds(1);
    private static final long STORE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long RETRY_MILLIS_MIN = 100;
    private static final long RETRY_MILLIS_MAX = 10_000;
    private static final Duration STOP_WAIT = Duration.ofSeconds(20);

    private final Log<T> log;
    private final Bookmark bookmark;
    private final String key;
    private volatile LogStream<T> selected;
    private volatile boolean isFiltered;
    private volatile HeaderPatterns headerPatterns = HeaderPatterns.NONE;
    private volatile @Nullable Run run;

    /**
     * Creates an adapter that stores its position in a metadata store. If no position is stored yet, the adapter begins
     * with the earliest value that is retained.
     *
     * @param log the log to read
     * @param positions the store in which the adapter keeps its position
     * @param key the key of the position in that store
     */
    public LogMessageProducer(Log<T> log, MetadataStore positions, String key) {
        this(log, new Bookmark.InStore(positions, key), key);
    }

    /**
     * Creates an adapter that stores its position as a {@linkplain Log#consumer consumer}, so that operators can see
     * how far behind the adapter is. A new consumer begins with the earliest value that is retained. If another reader
     * or an operator moves the consumer, the adapter logs the conflict and continues from the new position. The cluster
     * must support streams.
     *
     * @param log the log to read
     * @param consumer the consumer's name
     * @throws IllegalArgumentException if the name exceeds a limit, which the message names
     */
    public LogMessageProducer(Log<T> log, String consumer) {
        this(log, new Bookmark.InLog<>(log, log.consumer(consumer), consumer), consumer);
    }

    private LogMessageProducer(Log<T> log, Bookmark bookmark, String key) {
        this.log = log;
        this.bookmark = bookmark;
        this.key = key;
        this.selected = log.stream();
    }

    /**
     * Restricts the adapter to the values of some streams. Call this method while the adapter is stopped.
     *
     * @param names names and prefixes, as {@link Log#stream} takes them
     * @throws IllegalArgumentException if a name exceeds a limit, which the message names
     */
    public void setStreams(String... names) {
        selected = log.stream(names);
        isFiltered = names.length > 0;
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
        Run current = run;
        return current == null ? null : current.problem;
    }

    @Override
    protected void doStart() {
        super.doStart();
        Run started = new Run();
        run = started;
        started.thread.start();
    }

    /** Waits up to 20 seconds until the current message is handled and the position is stored. */
    @Override
    protected void doStop() {
        Run ending = run;
        run = null;
        if (ending != null) {
            ending.end();
        }
        super.doStop();
    }

    private Message<T> messageOf(StreamEntry<T> entry) {
        MessageBuilder<T> message = MessageBuilder.withPayload(entry.value());
        HeaderPatterns patterns = headerPatterns;
        entry.headers().forEach((name, text) -> {
            if (HeaderPatterns.isOfTrace(name) || patterns.matches(name)) {
                message.setHeader(name, text);
            }
        });
        return message.setHeader(POSITION, entry.position())
                .setHeader(TIME, entry.time().equals(Instant.EPOCH) ? null : entry.time())
                .setHeader(RECEIVED_STREAMS, entry.streams().isEmpty() ? null : entry.streams())
                .setHeader(RECEIVED_HEADERS, entry.headers().isEmpty() ? null : entry.headers()).build();
    }

    /** One run of the adapter, from a start to the next stop. Each run has its own thread. */
    private final class Run {

        final Thread thread = Thread.ofPlatform().name("synod-" + key).daemon().unstarted(this::forwardUntilEnd);
        volatile @Nullable String problem;

        private final CountDownLatch ended = new CountDownLatch(1);
        private volatile @Nullable LogReader<T> reader;
        private final ConsumerPace pace = new ConsumerPace(System.nanoTime());

        /**
         * The position at which the adapter continues to read; null if that position must be loaded from the bookmark.
         */
        private @Nullable Position next;

        /** The position that the bookmark holds, as far as this adapter knows. */
        private @Nullable Position stored;

        private boolean isStored = true;
        private long retryMillis = RETRY_MILLIS_MIN;

        private void forwardUntilEnd() {
            try {
                while (ended.getCount() > 0) {
                    try {
                        forward();
                    } catch (RuntimeException e) {
                        awaitRetry(e);
                    }
                }
                store();
            } catch (InterruptedException e) {
                problem = "the adapter '" + key + "' was interrupted";
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                logger.error(e, () -> "the adapter '" + key + "' has not stored its position; messages may come again");
            } catch (Error e) {
                problem = "the adapter '" + key + "' has ended: " + e;
                throw e;
            }
        }

        private void awaitRetry(RuntimeException cause) throws InterruptedException {
            String line = "the adapter '" + key + "' makes no progress, and tries again: " + cause;
            problem = line;
            logger.error(cause, line);
            if (!ended.await(retryMillis, TimeUnit.MILLISECONDS)) {
                retryMillis = Math.min(RETRY_MILLIS_MAX, 2 * retryMillis);
            }
        }

        private LogReader<T> open() {
            // After a failure, store the position before retrying. Otherwise a restart during a long failure would
            // repeat messages that are already handled.
            store();
            if (next != null) {
                return selected.follow(next);
            }
            stored = bookmark.load();
            return stored == null ? selected.followAll() : selected.follow(stored);
        }

        private void forward() throws InterruptedException {
            try (LogReader<T> from = open()) {
                reader = from;
                long storedNanos = System.nanoTime();
                while (ended.getCount() > 0) {
                    StreamEntry<T> entry = from.pollEntry(isStored ? WAIT : Duration.ZERO);
                    if (entry != null) {
                        if (!entry.isErased()) {
                            sendMessage(messageOf(entry));
                        }
                        next = entry.position().next();
                        pace.moved(false, storedNanos);
                        isStored = false;
                    } else if (isStored && ended.getCount() > 0) {
                        keepUp(from.position());
                    }
                    if (entry == null || System.nanoTime() - storedNanos > STORE_NANOS) {
                        store();
                        storedNanos = System.nanoTime();
                    }
                    problem = null;
                    retryMillis = RETRY_MILLIS_MIN;
                }
            }
        }

        /**
         * Advances the position past the part of the log that had no values for this adapter. Without this step, the
         * stored position would stand still while the adapter's streams get no values. The adapter's consumer would
         * then seem to lag, and retention would eventually drop the part of the log that the stored position points to.
         */
        private void keepUp(@Nullable Position searched) {
            if (searched != null && (isFiltered || bookmark instanceof Bookmark.InLog<?>)
                    && (stored == null
                            || pace.isIdleMoveDue(searched.instance() - stored.instance(), System.nanoTime()))) {
                pace.moved(true, System.nanoTime());
                next = searched;
                isStored = false;
            }
        }

        private void store() {
            if (isStored || next == null) {
                return;
            }
            try {
                bookmark.move(stored, next);
            } catch (ConflictException e) {
                // The consumer is not where this adapter expected, so load its position again. Either someone else has
                // moved it, or this adapter moved it earlier and never got the confirmation.
                next = null;
                isStored = true;
                throw e;
            }
            stored = next;
            isStored = true;
        }

        void end() {
            ended.countDown();
            LogReader<T> open = reader;
            if (open != null) {
                open.close();
            }
            try {
                // A handler may stop its own adapter.
                if (!thread.equals(Thread.currentThread()) && !thread.join(STOP_WAIT)) {
                    logger.warn(() -> "the adapter '" + key + "' still handles a message after it was stopped");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
