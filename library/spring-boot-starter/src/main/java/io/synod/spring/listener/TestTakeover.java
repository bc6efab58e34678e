package io.synod.spring.listener;

import io.synod.Codec;
import io.synod.LogConsumer;
import io.synod.Position;
import io.synod.Synod;
import io.synod.spring.container.PositionStore;
import io.synod.spring.container.ResetHook;
import java.util.function.Consumer;
import org.springframework.core.log.LogAccessor;

/**
 * Lets a listener on a test's cluster take over tables that an earlier test has filled from another cluster. It runs
 * before the listener starts, so it cannot clear what the test sets up afterwards. Outside tests, another log is more
 * likely a wrong address, and nothing is cleared.
 */
record TestTakeover(Synod synod, PositionStore store, ResetHook hook) {

    /** The annotations of synod-testing register their cluster under this name. */
    static final String CLUSTER_BEAN = "synodTestCluster";

    private static final LogAccessor logger = new LogAccessor(TestTakeover.class);

    void run() {
        try {
            Position reached = store.inDatabase();
            if (reached != null) {
                takeOverFrom(reached.log());
            }
        } catch (RuntimeException e) {
            // A test that does not need this listener can still pass.
            logger.error(e, "the listener '" + hook.consumer() + "' cannot take over the tables of an earlier test");
        }
    }

    private void takeOverFrom(String former) {
        String log = synod.position().join().log();
        if (log.equals(former)) {
            return;
        }
        // The consumer exists if Spring resumes a context that it has paused for another one.
        LogConsumer<byte[]> consumer = synod.log(Codec.BYTES).consumer(hook.consumer());
        Position own = consumer.position();
        Consumer<Position> undo = hook.method();
        if (undo == null) {
            logger.warn("the listener '" + hook.consumer() + "' has no @SynodReset method, so its tables keep the rows"
                    + " of earlier tests");
            store.forget(() -> {});
            if (own != null) {
                consumer.reset(own);
            }
        } else {
            store.forget(() -> undo.accept(new Position(log, 1, 0)));
            if (own != null) {
                consumer.delete();
            }
        }
    }
}
