package io.synod.peers;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.Synod;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The application of the benchmark {@code sickness}. Its argument names the members. At one line of input it connects
 * a new writer and a new reader, and answers once both work. At the next line it prints their figures, and ends them.
 */
public final class SicknessClient extends Thread {

    private static final String VALUE = "x".repeat(4_096);
    private static final int PAUSE_MILLIS = 20;

    private final String members;
    private final boolean writes;
    private final CountDownLatch warmUp = new CountDownLatch(20);
    private final AtomicInteger failures = new AtomicInteger();
    private volatile long begunNanos;
    private volatile long longestNanos;
    private volatile boolean isOver;

    private SicknessClient(String members, boolean writes) {
        this.members = members;
        this.writes = writes;
    }

    public static void main(String[] arguments) throws InterruptedException {
        while (IO.readln() != null) {
            var callers = List.of(new SicknessClient(arguments[0], true), new SicknessClient(arguments[0], false));
            for (SicknessClient caller : callers) {
                caller.start();
                caller.warmUp.await();
            }
            System.out.println("ready");
            var _ = IO.readln();
            long open = 0;
            long ended = 0;
            int failed = 0;
            for (SicknessClient caller : callers) {
                open = Math.max(open, System.nanoTime() - caller.begunNanos);
                ended = Math.max(ended, caller.longestNanos);
                failed += caller.failures.get();
                caller.isOver = true;
            }
            System.out.printf(Locale.ROOT, "%.1f | %d%n", Math.max(open, ended) / 1e9, failed);
        }
        System.exit(0);
    }

    @Override
    public void run() {
        if (members.startsWith("synod:")) {
            try (Synod synod = Synod.connect(members)) {
                Log<String> log = synod.log(Codec.TEXT);
                repeat(() -> writes ? log.append(Append.of(VALUE).to("a")).get() : log.stream("a").readLast(1));
            }
        } else {
            try (Client client = Client.builder().endpoints(members.split(",")).build()) {
                KV keys = client.getKVClient();
                ByteSequence key = ByteSequence.from("a", StandardCharsets.UTF_8);
                ByteSequence value = ByteSequence.from(VALUE, StandardCharsets.UTF_8);
                // jetcd leaves timeouts to the application, and sends each call to the next member.
                repeat(() -> (writes ? keys.put(key, value) : keys.get(key)).get(1, TimeUnit.SECONDS));
            }
        }
    }

    /** A wait lasts until a call succeeds, so that a system gains nothing by failing quickly. */
    private void repeat(Callable<?> call) {
        while (!isOver) {
            boolean counts = warmUp.getCount() == 0;
            try {
                Thread.sleep(PAUSE_MILLIS);
                var _ = call.call();
                long now = System.nanoTime();
                long longest = Math.max(longestNanos, now - begunNanos);
                longestNanos = counts ? longest : 0;
                begunNanos = now + TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS);
                warmUp.countDown();
            } catch (Exception e) {
                failures.addAndGet(counts ? 1 : 0);
                System.err.println(e);
            }
        }
    }
}
