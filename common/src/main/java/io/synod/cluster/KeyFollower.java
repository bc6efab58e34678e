package io.synod.cluster;

import io.synod.protocol.seal.KeyRing;
import io.synod.runtime.EventLoop;
import io.synod.runtime.Node;
import io.synod.runtime.PeriodicTask;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Looks each second whether the file of a node's keys has changed, and has the node seal and open with what is there now. A file that
 * cannot be read, or holds something else, changes nothing. It looks at what the file holds, not at its date: secrets are often
 * mounted as links that are turned.
 */
public final class KeyFollower implements AutoCloseable {

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    /** Is told what is found, once each time that it changes; may leave it at that. */
    public interface Listener {

        /** The node uses other keys from now on. */
        default void changed(KeyRing ring) {}

        /** The file cannot be used; the node continues with the keys that it has. */
        default void refused(String why, KeyRing inUse) {}
    }

    private final @Nullable KeySource source;
    private final Node node;
    private final EventLoop loop;
    private final Listener listener;
    private final PeriodicTask looks = new PeriodicTask("paxos-keys");
    private volatile @Nullable KeyRing ring;
    private volatile @Nullable String problem;

    /** @param source null for a node without keys */
    public KeyFollower(@Nullable KeySource source, Node node, EventLoop loop, Listener listener) {
        this.source = source;
        this.node = node;
        this.loop = loop;
        this.listener = listener;
        this.ring = source == null ? null : source.ring();
    }

    /** Begins to look, if the keys have a file. */
    public void start() {
        KeySource followed = source;
        if (followed != null && followed.file() != null) {
            looks.start(() -> look(followed), BETWEEN_LOOKS, BETWEEN_LOOKS);
        }
    }

    /** The keys in use; null where datagrams are in plain text. Asked by any thread, as is {@link #problem}. */
    public @Nullable KeyRing ring() {
        return ring;
    }

    /** The id of the key that the node seals with; 0 for plain text. */
    public int sendingId() {
        KeyRing inUse = ring;
        return inUse == null ? 0 : inUse.sending().id();
    }

    /** Why the keys in the file are not those in use; null if they are. */
    public @Nullable String problem() {
        return problem;
    }

    private void look(KeySource followed) {
        try {
            KeyRing found = followed.readAgain();
            if (!found.equals(ring) && loop.execute((now, effects) -> node.useKeys(found))) {
                ring = found;
                listener.changed(found);
            }
            problem = null;
        } catch (ConfigurationException e) {
            String why = String.valueOf(e.getMessage());
            if (!why.equals(problem)) {
                problem = why;
                listener.refused(why, ring == null ? followed.ring() : ring);
            }
        }
    }

    @Override
    public void close() {
        looks.close();
    }
}
