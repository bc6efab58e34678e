package io.synod.cli.load;

/**
 * What a {@link LoadGenerator} drives: one way to submit to a replicated log, such as datagrams, the library or HTTP.
 */
@FunctionalInterface
public interface LoadTarget {

    /**
     * Connects, calls {@link LoadGenerator#begin}, and keeps {@link LoadGenerator#outstanding} operations under way
     * until {@link LoadGenerator#isOver}. Each operation that ends is reported to the generator and replaced at once.
     * The generator calls this method once, on a thread of its own.
     *
     * @throws Exception if an operation fails; the load then ends without a report
     */
    void drive(LoadGenerator load) throws Exception;

    /**
     * Returns how many values the target has sent again so far. Called by another thread, while {@link #drive} runs.
     */
    default long resent() {
        return 0;
    }
}
