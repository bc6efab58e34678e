package io.synod.protocol.seal;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a node. The node seals (encrypts and authenticates) its datagrams with the first key, and accepts
 * datagrams that are sealed with any of the keys. A ring has one key, or two while keys are rotated. All keys have the
 * same scope.
 *
 * <p>In the text of a ring, keys are separated by line breaks or commas, and a {@code #} begins a comment.
 *
 * @param keys one key, or two keys with different ids
 */
public record KeyRing(List<SealKey> keys) {

    public static final int KEYS_MAX = 2;

    public KeyRing {
        keys = List.copyOf(keys);
        if (keys.isEmpty() || keys.size() > KEYS_MAX) {
            throw new IllegalArgumentException("a ring has one key, or two while keys are rotated, and this has "
                    + keys.size());
        }
        SealKey first = keys.getFirst();
        SealKey last = keys.getLast();
        if (keys.size() > 1 && first.id() == last.id()) {
            throw new IllegalArgumentException("two keys have the id " + first.id() + "; each key needs its own id");
        }
        if (first.scope() != last.scope()) {
            throw new IllegalArgumentException("one key is for a " + first.scope().label() + " and the other for a "
                    + last.scope().label() + "; both must have the same scope");
        }
    }

    public static KeyRing of(SealKey... keys) {
        return new KeyRing(List.of(keys));
    }

    /**
     * Parses a key ring from its text.
     *
     * @throws IllegalArgumentException with a message that says what is wrong, in which line, and what is allowed. The
     *     message never contains a secret
     */
    public static KeyRing parse(String text) {
        List<SealKey> keys = new ArrayList<>();
        String[] lines = text.replaceAll("#[^\\n]*", "").split("\\n", -1);
        for (int i = 0; i < lines.length; i++) {
            for (String key : lines[i].split(",", -1)) {
                try {
                    if (!key.isBlank()) {
                        keys.add(SealKey.parse(key.strip()));
                    }
                } catch (IllegalArgumentException e) {
                    throw new IllegalArgumentException("key " + (keys.size() + 1) + ", line " + (i + 1) + ": "
                            + e.getMessage(), e);
                }
            }
        }
        return new KeyRing(keys);
    }

    /** The key with which the node seals (encrypts and authenticates) its datagrams. */
    public SealKey sending() {
        return keys.getFirst();
    }

    public KeyScope scope() {
        return keys.getFirst().scope();
    }

    /** Returns the key with the given id, or null if the ring has none. */
    public @Nullable SealKey find(int id) {
        for (int i = 0; i < keys.size(); i++) {
            if (keys.get(i).id() == id) {
                return keys.get(i);
            }
        }
        return null;
    }

    /** Returns the ring that clients are given. It has the client key of each key in this ring. */
    public KeyRing forClients() {
        return new KeyRing(keys.stream().map(SealKey::forClients).toList());
    }

    /** Returns the ring with its secrets, one key per line, in the format that {@link #parse} reads. */
    public String text() {
        StringBuilder text = new StringBuilder();
        keys.forEach(key -> text.append(key.text()).append('\n'));
        return text.toString();
    }

    /** Names the keys, without their secrets. */
    @Override
    public String toString() {
        return keys.toString();
    }
}
