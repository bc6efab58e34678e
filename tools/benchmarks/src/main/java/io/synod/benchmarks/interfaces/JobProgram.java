package io.synod.benchmarks.interfaces;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Does jobs through one interface. The program prints {@code takes orders}, and then reads lines of the form
 * {@code JOB PREFIX CALLS ITEMS}. It makes the calls one after the other, each on the stream that is named by the
 * prefix and the call's number. It then prints {@code ITEMS NANOS done NUMBER;} with the items of all calls, their
 * time, and the order's number from 1. The programs in other languages do the same.
 */
abstract class JobProgram {

    /** The work of one of several callers. */
    interface Caller {
        void run(int caller, int item) throws IOException, InterruptedException;
    }

    private final ExecutorService callers =
            Executors.newFixedThreadPool(Job.CALLERS, Thread.ofPlatform().daemon().factory());

    /** Makes one call, and returns how many items it has written or got. */
    abstract long call(Job job, String stream, int items) throws IOException, InterruptedException;

    /** Spreads items over {@link Job#CALLERS} threads, and returns their number. A lone item stays on this thread. */
    final long inParallel(int items, Caller work) throws IOException, InterruptedException {
        if (items == 1) {
            work.run(0, 0);
            return 1;
        }
        List<Future<Integer>> all = new ArrayList<>();
        for (int number = 0; number < Job.CALLERS; number++) {
            int caller = number;
            all.add(callers.submit(() -> {
                int done = 0;
                for (int item = caller; item < items; item += Job.CALLERS) {
                    work.run(caller, item);
                    done++;
                }
                return done;
            }));
        }
        long done = 0;
        for (Future<Integer> one : all) {
            try {
                done += one.get();
            } catch (ExecutionException e) {
                throw new IOException(e.getCause());
            }
        }
        return done;
    }

    /** Returns the beginning of the names of the streams for commands. All calls of an order share those streams. */
    static String prefixOf(String stream) {
        return stream.substring(0, stream.lastIndexOf('-') + 1);
    }

    final void serve() throws IOException, InterruptedException {
        System.out.println("takes orders");
        BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        int number = 0;
        for (String order = orders.readLine(); order != null; order = orders.readLine()) {
            String[] words = order.split(" ", -1);
            Job job = Job.valueOf(words[0].toUpperCase(Locale.ROOT));
            long items = 0;
            long begunNanos = System.nanoTime();
            for (int call = 0; call < Integer.parseInt(words[2]); call++) {
                items += call(job, words[1] + call, Integer.parseInt(words[3]));
            }
            System.out.println(items + " " + (System.nanoTime() - begunNanos) + " done " + ++number + ";");
        }
    }
}
