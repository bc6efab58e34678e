package io.synod.benchmarks.parts;

import io.synod.Command;
import io.synod.Migration;
import io.synod.Query;
import io.synod.Replicated;
import io.synod.Synod;
import io.synod.Version;
import io.synod.embedded.EmbeddedSynod;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * An embedded member with a copy of a large map. Its arguments are its id, the members and its directory. It reads
 * lines of a number, an order and an argument, and answers each with {@code done}, the number and some milliseconds.
 */
public final class LargeObjectMember {

    private static final int FILLED_AT_ONCE = 50_000;
    private static final long CALL_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /** With its key, it takes 100 bytes of a snapshot. */
    record Job(long id, String owner, String payload, int attempts) {}

    interface Jobs {
        @Command
        void fill(int from, int count);

        @Command
        int retry(String key);

        @Query
        int size();
    }

    static class First implements Jobs {
        final Map<String, Job> jobs = new HashMap<>();

        @Override
        public void fill(int from, int count) {
            for (int id = from; id < from + count; id++) {
                jobs.put("job-" + id, new Job(id, "owner-" + id % 1_000, "p".repeat(62) + id, 0));
            }
        }

        @Override
        public int retry(String key) {
            Job job = jobs.computeIfPresent(key, (_, old) -> new Job(old.id, old.owner, old.payload, old.attempts + 1));
            return job == null ? 0 : job.attempts;
        }

        @Override
        public int size() {
            return jobs.size();
        }
    }

    @Version(value = 2, automatic = false)
    static final class Second extends First implements Migration {
        long attempts;

        @Override
        public void migrate(int from, int to) {
            attempts = jobs.values().stream().mapToLong(Job::attempts).sum();
        }
    }

    private final Synod synod;
    private Replicated<Jobs> jobs;
    private volatile boolean isCalling;
    private CompletableFuture<Long> longestCallNanos = CompletableFuture.completedFuture(0L);

    private LargeObjectMember(Synod synod) {
        this.synod = synod;
        this.jobs = synod.replicate("jobs", Jobs.class, new First());
    }

    public static void main(String[] arguments) throws IOException {
        try (Synod synod = EmbeddedSynod.member(Integer.parseInt(arguments[0]), arguments[1])
                .directory(Path.of(arguments[2])).start();
                BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            LargeObjectMember member = new LargeObjectMember(synod);
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String[] words = line.split(" ", -1);
                long nanos = member.follow(words[1], Integer.parseInt(words[2]));
                System.out.println("done " + words[0] + " " + TimeUnit.NANOSECONDS.toMillis(nanos) + " ms");
            }
        }
    }

    /** Returns how long the order has taken; for {@code rest} how long the longest call since {@code call} has. */
    private long follow(String order, int argument) {
        long begunNanos = System.nanoTime();
        switch (order) {
            case "fill" -> {
                for (int from = 0; from < argument; from += FILLED_AT_ONCE) {
                    jobs.call().fill(from, Math.min(FILLED_AT_ONCE, argument - from));
                }
            }
            case "read" -> jobs.read().size();
            case "call" -> {
                isCalling = true;
                longestCallNanos = CompletableFuture.supplyAsync(this::call, Thread.ofPlatform()::start);
            }
            case "rest" -> {
                isCalling = false;
                return longestCallNanos.join();
            }
            case "snapshot" -> jobs.snapshot();
            case "upgrade" -> {
                jobs.close();
                jobs = synod.replicate("jobs", Jobs.class, new Second());
                jobs.read().size();
            }
            case "activate" -> jobs.activate();
            default -> throw new IllegalArgumentException("there is no order " + order);
        }
        return System.nanoTime() - begunNanos;
    }

    private long call() {
        long longestNanos = 0;
        for (int number = 0; isCalling; number++) {
            long begunNanos = System.nanoTime();
            jobs.call().retry("job-" + number);
            longestNanos = Math.max(longestNanos, System.nanoTime() - begunNanos);
            LockSupport.parkNanos(CALL_PAUSE_NANOS);
        }
        return longestNanos;
    }
}
