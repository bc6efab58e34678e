package io.synod.cluster;

import static io.synod.cluster.PaxosProperties.KEYS;
import static io.synod.cluster.PaxosProperties.KEY_FILE;

import io.synod.protocol.NodeType;
import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.KeyScope;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Where a node has its keys from: a file, which may change while the node runs, or a property, which may not.
 *
 * @param file the file; null for the property
 * @param type whom the keys are for
 * @param ring what was there at the start
 */
public record KeySource(@Nullable Path file, NodeType type, KeyRing ring) {

    /**
     * Reads the keys of a node.
     *
     * @param keyFile the name of their file; null without one
     * @param keys the keys themselves as text; null for none
     * @return null if it is given none
     * @throws ConfigurationException naming the property that is wrong and what it must be, and nothing of a secret
     */
    public static @Nullable KeySource of(@Nullable String keyFile, @Nullable String keys, NodeType type) {
        if (keyFile == null) {
            return keys == null ? null : new KeySource(null, type, fromProperty(keys, type));
        }
        if (keys != null) {
            throw KEYS.refuse("(a secret)", "set this or " + KEY_FILE + ", not both");
        }
        Path file;
        try {
            file = Path.of(keyFile).toAbsolutePath();
        } catch (InvalidPathException e) {
            throw KEY_FILE.refuse(keyFile, "must be the path of a file");
        }
        return new KeySource(file, type, read(file, type));
    }

    private static KeyRing fromProperty(String text, NodeType type) {
        KeyRing ring;
        try {
            ring = KeyRing.parse(text);
        } catch (IllegalArgumentException e) {
            throw KEYS.refuse("(a secret)", "it is no list of keys: " + e.getMessage());
        }
        return fit(ring, type, KEYS, "(a secret)");
    }

    private static KeyRing read(Path file, NodeType type) {
        return fit(KeyFile.read(KEY_FILE.name(), file), type, KEY_FILE, file);
    }

    private static KeyRing fit(KeyRing ring, NodeType type, Property<String> property, Object value) {
        if (ring.scope() == KeyScope.CLIENT && type != NodeType.CLIENT) {
            throw property.refuse(value,
                    "client keys are for clients only; a node of the cluster has cluster keys");
        }
        return ring;
    }

    /**
     * Reads the file again.
     *
     * @throws ConfigurationException if it cannot be used now
     */
    KeyRing readAgain() {
        return file == null ? ring : read(file, type);
    }
}
