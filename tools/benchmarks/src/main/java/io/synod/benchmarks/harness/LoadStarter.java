package io.synod.benchmarks.harness;

import java.io.IOException;

/** Starts a process that puts something under load, and that prints the generator's report when it ends. */
@FunctionalInterface
public interface LoadStarter {

    Child start(Timing timing) throws IOException;
}
