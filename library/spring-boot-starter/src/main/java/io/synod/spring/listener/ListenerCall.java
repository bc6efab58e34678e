package io.synod.spring.listener;

import java.util.concurrent.Executor;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Runs a listener's methods in its transaction, and refuses their appends without a key until that transaction ends.
 * After a rollback the listener calls the method again, which would repeat such an append. Thread-safe.
 */
final class ListenerCall implements Executor {

    /** A transaction's name would not do, since an inner transaction hides it, and it outlasts the commit. */
    private static final ThreadLocal<String> CONSUMER = new ThreadLocal<>();

    private final String consumer;

    ListenerCall(String consumer) {
        this.consumer = consumer;
    }

    /** Throws an {@link IllegalStateException} if a listener may repeat what the calling thread does. */
    static void refuseAppendWithoutKey() {
        String running = CONSUMER.get();
        if (running != null) {
            throw new IllegalStateException("the listener '" + running + "' appends without an idempotency key, so"
                    + " each attempt at an event would append again. Give the append, update or command a key that"
                    + " is made of the event's Position; see docs/build/spring.md#transactions");
        }
    }

    @Override
    public void execute(Runnable method) {
        CONSUMER.set(consumer);
        try {
            method.run();
        } finally {
            if (TransactionSynchronizationManager.isSynchronizationActive()) {
                // The callbacks before the commit are repeated with the method, and those after it are not.
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCompletion() {
                        CONSUMER.remove();
                    }
                });
            } else {
                CONSUMER.remove();
            }
        }
    }
}
