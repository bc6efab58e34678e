package io.synod.spring;

import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.core.log.LogAccessor;
import org.springframework.integration.leader.DefaultCandidate;

/**
 * Warns once if an application elects its leader with the lock that all other applications also use by default. The
 * default name cannot depend on the application, because old and new processes would each elect a leader during an
 * upgrade. Thread-safe.
 */
final class SharedLeaderWarning {

    private static final LogAccessor LOG = new LogAccessor(SynodLockRegistry.class);
    private static final String PROPERTY = "synod.locks.name";
    private static final String DEFAULT_ROLE = new DefaultCandidate().getRole();

    private final String name;
    private final AtomicBoolean isDue;

    /** @param name the name of the set of locks */
    SharedLeaderWarning(String name, Environment environment) {
        this.name = name;
        this.isDue = new AtomicBoolean(!Binder.get(environment).bind(PROPERTY, String.class).isBound());
    }

    void onObtained(String key) {
        if (key.equals(DEFAULT_ROLE) && isDue.getAndSet(false)) {
            LOG.warn(PROPERTY + " is not set, and the leader is elected in the default role '" + key + "'. All"
                    + " applications of the cluster with these defaults share one leader, so this application may get"
                    + " none. Set " + PROPERTY + " to a name of this application's own while all its processes are"
                    + " stopped, or to '" + name + "' to keep the present locks without this warning");
        }
    }
}
