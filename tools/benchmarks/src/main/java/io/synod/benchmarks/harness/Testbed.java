package io.synod.benchmarks.harness;

import io.synod.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A temporary directory, and the processes and clusters that a benchmark starts in it. Closing ends all of them and
 * deletes the directory. For one thread.
 */
public final class Testbed implements AutoCloseable {

    private final Path directory;
    private final List<Child> children = new ArrayList<>();
    private final List<BenchCluster> clusters = new ArrayList<>();

    /** Makes a new directory below {@code parent}. */
    public Testbed(Path parent) throws IOException {
        directory = Files.createTempDirectory(Files.createDirectories(parent), "synod-benchmark.").toAbsolutePath();
    }

    public Path directory() {
        return directory;
    }

    /**
     * Starts a process.
     *
     * @param name what a failure calls it
     * @param environment variables beside those of this process
     */
    public Child start(String name, List<String> command, Map<String, String> environment) throws IOException {
        Child child = new Child(name, command, environment, directory);
        children.add(child);
        return child;
    }

    /** Starts a Java program. */
    public Child start(Jvm jvm, String mainClass, List<?> arguments) throws IOException {
        return start(mainClass, jvm.command(mainClass, arguments), Map.of());
    }

    /**
     * Starts a program that puts its target under load, as {@code LoadProgram} describes it.
     *
     * @param target the arguments that say where the target is and how to load it
     */
    public Child startLoad(Jvm jvm, String mainClass, Point point, Timing timing, Object... target) throws IOException {
        List<Object> arguments = new ArrayList<>(
                List.of(point.outstanding(), point.valueBytes(), timing.warmup().millis(), timing.duration().millis()));
        arguments.addAll(List.of(target));
        return start(jvm, mainClass, arguments);
    }

    /** As {@link #startLoad}, and waits for the figure. */
    public Figure load(Jvm jvm, String mainClass, Point point, Timing timing, Object... target)
            throws IOException, InterruptedException {
        return Figure.read(startLoad(jvm, mainClass, point, timing, target).await(timing.total()));
    }

    /**
     * Starts a cluster and waits until it takes values.
     *
     * @param checkout whose script {@code synod} starts and loads the cluster
     * @param options further options of {@code synod up}
     * @param environment further variables for all commands on this cluster
     */
    public BenchCluster up(Path checkout, int portOffset, List<String> options, Map<String, String> environment)
            throws IOException, InterruptedException {
        BenchCluster cluster = new BenchCluster(this, checkout,
                Files.createTempDirectory(directory, "cluster").resolve("data"), portOffset, options, environment);
        clusters.add(cluster);
        cluster.up();
        return cluster;
    }

    /** Ends all processes and clusters, and keeps their files. */
    public void endAll() throws IOException {
        children.forEach(Child::close);
        IOException failure = null;
        for (BenchCluster cluster : clusters) {
            try {
                cluster.stop();
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Keeps the directory if a cluster does not stop, since only its files lead to the processes. */
    @Override
    public void close() throws IOException {
        endAll();
        StoreFiles.deleteTree(directory);
    }
}
