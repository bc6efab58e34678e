package io.synod.embedded.internal;

import io.synod.Synod;
import io.synod.client.Client;
import io.synod.client.output.ClientOutput;
import io.synod.learner.Learner;
import io.synod.learner.output.LearnerOutput;
import io.synod.node.learner.LearnerPart;
import io.synod.protocol.entry.LogEntry;
import io.synod.runtime.Node;
import io.synod.submission.concurrent.Workers;
import java.lang.reflect.Field;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Loads classes on a second thread while the first replica of this JVM starts, because that start mostly waits for
 * classes. The thread runs no static initializer of Synod's protocol classes, so it cannot deadlock with the starting
 * thread over one.
 */
final class Preloading implements Runnable {

    private static final AtomicBoolean BEGUN = new AtomicBoolean();

    private final Workers worker = new Workers("synod-preloading", 1);
    private final Set<Class<?>> loaded = new HashSet<>();
    private volatile boolean ended;

    private Preloading() {}

    /** Begins to load classes, unless an earlier start has done so. */
    static Preloading begin() {
        Preloading preloading = new Preloading();
        if (!BEGUN.getAndSet(true)) {
            preloading.worker.execute(preloading);
        }
        return preloading;
    }

    @Override
    public void run() {
        try {
            // The first random number loads the JDK's security providers.
            new SecureRandom().nextBytes(new byte[1]);
            // The classes follow in the order in which the start needs them.
            List.of(Learner.class, Node.class, LearnerPart.class, LearnerOutput.class, LogEntry.class, Client.class,
                    Synod.class, ClientOutput.class).forEach(this::loadWithFields);
        } catch (RuntimeException | LinkageError e) {
            // If the replica needs what has failed here, it meets the same failure and reports it.
        }
    }

    /** Asking for the fields of a class makes the JVM verify the class, and load the types of its fields. */
    private void loadWithFields(Class<?> type) {
        if (!ended && type.getName().startsWith("io.synod.") && loaded.add(type)) {
            for (Field field : type.getDeclaredFields()) {
                loadWithFields(field.getType());
            }
            // The first switch over a sealed type loads all its cases.
            if (type.isSealed()) {
                for (Class<?> permitted : type.getPermittedSubclasses()) {
                    loadWithFields(permitted);
                }
            }
        }
    }

    /** Leaves the remaining classes to their first use, and waits up to a second for the loading to end. */
    void end() {
        ended = true;
        worker.endThreads();
    }
}
