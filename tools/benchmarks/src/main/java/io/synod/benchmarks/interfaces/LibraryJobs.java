package io.synod.benchmarks.interfaces;

import io.synod.Aggregate;
import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.LogConsumer;
import io.synod.LogReader;
import io.synod.StreamEntry;
import io.synod.StreamPage;
import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Does the jobs through the library for Java. The arguments are a connection string, or else the addresses and the
 * directory of three embedded members that run in this process. It first writes what the jobs read.
 */
public final class LibraryJobs extends JobProgram {

    private static final int BATCH_EVENTS = 100;
    private static final int LISTED_MAX = 1_000;

    private final Log<String> log;
    private final Aggregate<Integer, String> counts;

    private LibraryJobs(Synod synod) {
        log = synod.log(Codec.TEXT);
        counts = counter();
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        LibraryJobs jobs = new LibraryJobs(
                arguments.length == 1 ? Synod.connect(arguments[0]) : embedded(arguments[0], Path.of(arguments[1])));
        jobs.fill();
        jobs.serve();
    }

    /** A member's start waits for the others. */
    private static Synod embedded(String members, Path directory) {
        return IntStream.range(0, 3).mapToObj(id -> CompletableFuture.supplyAsync(
                () -> EmbeddedSynod.member(id, members).directory(directory.resolve("member-" + id)).start(),
                Thread.ofPlatform()::start)).toList().stream().map(CompletableFuture::join).toList().getFirst();
    }

    private Aggregate<Integer, String> counter() {
        return log.aggregateFrom(() -> 0, (count, _) -> count + 1);
    }

    /** The events of a short stream lie far apart, and the consumers are spread over the long stream. */
    private void fill() {
        int all = Job.SHORT_STREAMS * Job.SHORT_EVENTS;
        for (int first = 0; first < Job.LONG_EVENTS + all; first += BATCH_EVENTS) {
            Append<String> batch = Append.empty();
            for (int event = first; event < first + BATCH_EVENTS; event++) {
                batch = batch.and(Job.EVENT)
                        .to(event < Job.LONG_EVENTS ? Job.LONG + 0 : Job.SHORT + event % Job.SHORT_STREAMS);
            }
            log.append(batch).join();
        }
        List<StreamEntry<String>> events = log.stream(Job.LONG + 0).read().entries();
        IntStream.range(0, Job.LAGGING_CONSUMERS).mapToObj(number -> log.append(Append.<String>empty().moving(
                "lagging-" + number, null, events.get(number * (events.size() / Job.LAGGING_CONSUMERS)).position())))
                .toList().forEach(CompletableFuture::join);
    }

    @Override
    long call(Job job, String stream, int items) throws IOException, InterruptedException {
        return switch (job) {
            case APPEND, KEYED -> append(stream, items, job == Job.KEYED);
            case READ -> log.stream(stream).read().values().size();
            case FOLLOW -> follow(stream, items);
            case CONSUME -> consume(stream, items);
            case COMMAND -> inParallel(items,
                    (caller, _) -> counts.update(prefixOf(stream) + caller, _ -> Append.of(Job.EVENT)));
            case LOAD -> counter().read(stream);
            case STREAMS -> list(items);
            case CONSUMERS -> throw new IllegalArgumentException("the library does not list consumers");
        };
    }

    private long append(String stream, int items, boolean hasKeys) {
        List<? extends CompletableFuture<?>> all = IntStream.range(0, items).mapToObj(item -> {
            Append<String> one = Append.of(Job.EVENT).to(stream);
            return log.append(hasKeys ? one.withKey(stream + "/" + item) : one);
        }).toList();
        all.forEach(CompletableFuture::join);
        return all.size();
    }

    private long follow(String stream, int items) throws InterruptedException {
        try (LogReader<String> reader = log.stream(stream).followAll()) {
            long got = 0;
            while (got < items && reader.poll(Duration.ofMinutes(1)) != null) {
                got++;
            }
            return got;
        }
    }

    private long consume(String stream, int items) {
        AtomicLong got = new AtomicLong();
        LogConsumer<String> consumer = log.consumer("java").streams(stream);
        consumer.forEach(_ -> {
            if (got.incrementAndGet() == items) {
                consumer.close();
            }
        });
        log.consumer("java").delete();
        return got.get();
    }

    private long list(int items) {
        long got = 0;
        String after = null;
        do {
            StreamPage page = log.listStreams(Job.SHORT, after, (int) Math.min(LISTED_MAX, items - got));
            got += page.streams().size();
            after = page.next();
        } while (after != null && got < items);
        return got;
    }
}
