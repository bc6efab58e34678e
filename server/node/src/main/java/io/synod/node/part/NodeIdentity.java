package io.synod.node.part;

import io.synod.protocol.NodeId;
import io.synod.protocol.StorageId;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Holds the random values that identify this incarnation of the process. They are drawn once, at its start. */
public final class NodeIdentity {

    private final SecureRandom secure = new SecureRandom();
    private final NodeDescription description;
    private final long incarnation;

    public NodeIdentity(NodeDescription description) {
        this.description = description;
        this.incarnation = drawNotZero();
    }

    private long drawNotZero() {
        long drawn = secure.nextLong();
        while (drawn == 0) {
            drawn = secure.nextLong();
        }
        return drawn;
    }

    /** Names this incarnation of the process; never 0. */
    public long incarnation() {
        return incarnation;
    }

    /** The name by which others know the node. */
    public NodeId nodeId() {
        return description.nodeId(incarnation);
    }

    /** Returns a new generator for one role: fast, and seeded so that it cannot be guessed. */
    public RandomGenerator newRandom() {
        return new SplittableRandom(secure.nextLong());
    }

    /** Returns a generator that nobody can predict, for values that guard against forgery. */
    public RandomGenerator secureRandom() {
        return secure;
    }

    /** Draws the id for a new store. A store in memory gets a new id in each incarnation of the process. */
    public StorageId drawStorageId() {
        return new StorageId(1, drawNotZero());
    }
}
