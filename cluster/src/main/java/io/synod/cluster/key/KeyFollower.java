package io.synod.cluster.key;

import io.synod.cluster.property.ConfigurationException;
import io.synod.protocol.seal.KeyRing;
import io.synod.runtime.Node;
import io.synod.runtime.loop.EventLoop;
import io.synod.runtime.thread.PeriodicTask;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Checks every second whether a node's key file has changed, and switches the node to the new keys. If the file is
 * unreadable or malformed, the node keeps its current keys. The check compares the file's contents and not its
 * modification time, because secrets are often mounted as symbolic links that are switched to a new target.
 */
public final class KeyFollower implements AutoCloseable {

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    /** A listener is told when the keys change or the key file becomes unusable. By default its methods do nothing. */
    public interface Listener {

        /** Called when the node switches to new keys. */
        default void changed(KeyRing ring) {}

        /** Called when the key file cannot be used. The node continues with the keys that it has. */
        default void refused(String why, KeyRing inUse) {}
    }

    private final @Nullable KeySource source;
    private final Node node;
    private final EventLoop loop;
    private final Listener listener;
    private final PeriodicTask looks = new PeriodicTask("paxos-keys");
    private volatile @Nullable KeyRing ring;
    private volatile @Nullable String problem;
    /** The text of the file that gave the keys in use. Only the checking thread uses it. */
    private @Nullable String textInUse;

    /**
     * Creates the object, which does not check the key file until {@link #start} is called.
     *
     * @param source where the keys come from; null for a node without keys
     */
    public KeyFollower(@Nullable KeySource source, Node node, EventLoop loop, Listener listener) {
        this.source = source;
        this.node = node;
        this.loop = loop;
        this.listener = listener;
        this.ring = source == null ? null : source.ring();
    }

    /** Starts the checks, if the keys come from a file. */
    public void start() {
        KeySource followed = source;
        Path file = followed == null ? null : followed.file();
        if (followed != null && file != null) {
            looks.start(() -> look(followed, file), BETWEEN_LOOKS, BETWEEN_LOOKS);
        }
    }

    /**
     * Returns the keys in use; null if datagrams are in plain text. Any thread may call this method and
     * {@link #problem}.
     */
    public @Nullable KeyRing ring() {
        return ring;
    }

    /** The id of the key with which the node encrypts its datagrams; 0 if the node sends plain text. */
    public int sendingId() {
        KeyRing inUse = ring;
        return inUse == null ? 0 : inUse.sending().id();
    }

    /** Returns why the key file cannot be used, or null if the node uses the keys that are in the file. */
    public @Nullable String problem() {
        return problem;
    }

    void look(KeySource followed, Path file) {
        try {
            String text = KeySource.readText(file);
            // Parsing derives secrets, which is too much work for each second of an idle node.
            if (!text.equals(textInUse)) {
                use(KeySource.parse(file, text, followed.type()), text);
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

    private void use(KeyRing found, String text) {
        if (found.equals(ring)) {
            textInUse = text;
        } else if (loop.execute((now, effects) -> node.useKeys(found))) {
            textInUse = text;
            ring = found;
            listener.changed(found);
        }
    }

    @Override
    public void close() {
        looks.close();
    }
}
