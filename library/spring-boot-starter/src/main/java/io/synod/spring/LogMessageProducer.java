package io.synod.spring;

import io.synod.Entry;
import io.synod.Log;
import io.synod.LogReader;
import io.synod.Position;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.endpoint.MessageProducerSupport;
import org.springframework.integration.metadata.MetadataStore;
import org.springframework.integration.support.MessageBuilder;

/**
 * An inbound channel adapter: sends a message for each value of the log, in their order. It keeps in a metadata store how far it is, and goes on
 * there after a restart; after a crash, the last messages may come again.
 *
 * <p>It passes over no value. If a handler, the codec, the metadata store or the cluster fails, the adapter logs that, shows it in the
 * application's health, and tries again from the same value, after a wait that grows to ten seconds. An error channel takes the messages whose
 * handler throws, and the adapter then goes on with the next value. Thread-safe.
 */
public final class LogMessageProducer<T> extends MessageProducerSupport implements HealthPart {

    /** The header with the {@link Position} of a value. */
    public static final String POSITION = "synod_position";

    private static final Duration WAIT = Duration.ofSeconds(1);
    private static final long STORE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long RETRY_MILLIS_MIN = 100;
    private static final long RETRY_MILLIS_MAX = 10_000;
    private static final Duration STOP_WAIT = Duration.ofSeconds(20);

    private final Log<T> log;
    private final MetadataStore positions;
    private final String key;
    private volatile @Nullable Run run;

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

    /** Returns in one line why the adapter makes no progress; null while it works, and while it is stopped. */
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

    /** Waits up to 20 seconds until the message under way is handled and the position is stored. */
    @Override
    protected void doStop() {
        Run ending = run;
        run = null;
        if (ending != null) {
            ending.end();
        }
        super.doStop();
    }

    /** The adapter from one start to the next stop, on a thread of its own. */
    private final class Run {

        final Thread thread = Thread.ofPlatform().name("synod-" + key).daemon().unstarted(this::forwardUntilEnd);
        volatile @Nullable String problem;

        private final CountDownLatch ended = new CountDownLatch(1);
        private volatile @Nullable LogReader<T> reader;

        /** The position after the last value that was handled; null before the first one. */
        private @Nullable Position next;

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
            // What was handled before a failure must not come again after a restart, however long the failure lasts.
            store();
            if (next != null) {
                return log.read(next);
            }
            String stored = positions.get(key);
            return stored == null ? log.readAll() : log.read(Position.parse(stored));
        }

        private void forward() throws InterruptedException {
            try (LogReader<T> from = open()) {
                reader = from;
                long storedNanos = System.nanoTime();
                while (ended.getCount() > 0) {
                    Entry<T> entry = from.poll(isStored ? WAIT : Duration.ZERO);
                    if (entry != null) {
                        sendMessage(MessageBuilder.withPayload(entry.value()).setHeader(POSITION, entry.position())
                                .build());
                        next = entry.position().next();
                        isStored = false;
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

        private void store() {
            if (!isStored && next != null) {
                positions.put(key, next.toString());
                isStored = true;
            }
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
