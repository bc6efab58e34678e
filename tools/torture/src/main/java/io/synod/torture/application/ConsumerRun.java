package io.synod.torture.application;

import io.synod.Append;
import io.synod.Log;
import io.synod.LogConsumer;
import io.synod.StreamEntry;
import io.synod.model.Write;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@link LogConsumer#process} on a thread of its own. The call waits at each value until it is given the
 * result, because the torture must record a result before the library knows of it. One thread at a time uses a run.
 */
final class ConsumerRun implements AutoCloseable {

    private static final long WAIT_MILLIS = 1_000;

    /** The run needs a result for an input, or it has failed. */
    private record Event(Application.@Nullable Input input, @Nullable CallFailure failure) {}

    private final Write.Consumer consumer;
    private final LogConsumer<String> reader;
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final BlockingQueue<Write.Value> results = new LinkedBlockingQueue<>();
    private final Thread thread;
    private Application.@Nullable Input waiting;

    ConsumerRun(Log<String> log, Write.Consumer consumer) {
        this.consumer = consumer;
        this.reader = log.consumer(consumer.name()).streams(consumer.inputs().streams().toArray(String[]::new));
        this.thread = Thread.ofPlatform().daemon().name("torture-process").start(this::run);
    }

    boolean isOf(Write.Consumer wanted) {
        return consumer.equals(wanted);
    }

    /** Works as {@link Application#consume} says. After a failure the run is over. */
    Application.@Nullable Input next(Write.@Nullable Value result) throws CallFailure, InterruptedException {
        Write.Result answer = result == null ? null : result.result();
        if (result != null && answer != null && waiting != null && answer.input().equals(waiting.id())) {
            waiting = null;
            results.add(result);
        }
        Event event = waiting == null ? events.poll(WAIT_MILLIS, TimeUnit.MILLISECONDS) : null;
        if (event != null) {
            if (event.failure != null) {
                throw event.failure;
            }
            waiting = event.input;
        }
        return waiting;
    }

    private void run() {
        try {
            reader.process(this::resultFor);
        } catch (RuntimeException e) {
            events.add(new Event(null, LibraryFailures.of(e)));
        }
    }

    private Append<String> resultFor(StreamEntry<String> entry) {
        events.add(new Event(new Application.Input(Payload.idOf(entry.value()), reader.epoch()), null));
        try {
            Write.Value result = results.take();
            return Append.of(Payload.of(result.id())).to(result.streams().toArray(String[]::new));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the run was closed");
        }
    }

    @Override
    public void close() {
        reader.close();
        thread.interrupt();
    }
}
