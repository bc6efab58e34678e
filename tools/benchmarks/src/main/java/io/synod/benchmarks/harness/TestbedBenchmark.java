package io.synod.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Option;

/** A benchmark that runs in a {@link Testbed}, which is cleaned up also when the process is told to end. */
public abstract class TestbedBenchmark implements Callable<Integer> {

    private static final int CLEAN_UP_SECONDS_MAX = 150;

    @Option(names = "--data", paramLabel = "DIR",
            description = "Where temporary files go: on the disk to be measured. Default: target/benchmarks.")
    private Path data = Jvm.CHECKOUT.resolve("target/benchmarks");

    /** Refuses wrong arguments, before anything is started. */
    protected abstract void check();

    /** Measures, and prints the result. */
    protected abstract void run(Testbed testbed) throws IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        check();
        Thread benchmark = Thread.currentThread();
        CompletableFuture<Boolean> cleanedUp = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            benchmark.interrupt();
            cleanedUp.completeOnTimeout(false, CLEAN_UP_SECONDS_MAX, TimeUnit.SECONDS).join();
        }));
        try (Testbed testbed = new Testbed(data)) {
            run(testbed);
        } finally {
            cleanedUp.complete(true);
        }
        return 0;
    }
}
