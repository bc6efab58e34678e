package io.synod.cluster.key;

import static io.synod.cluster.property.PaxosProperties.KEYS;
import static io.synod.cluster.property.PaxosProperties.KEY_FILE;

import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.Property;
import io.synod.protocol.NodeType;
import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.KeyScope;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The source of a node's keys. It is either a file, which may change while the node runs, or a property, which cannot
 * change.
 *
 * @param file the key file; null if the keys come from a property
 * @param type the type of the node that uses the keys
 * @param ring the keys that were read at the start
 */
public record KeySource(@Nullable Path file, NodeType type, KeyRing ring) {

    /**
     * Reads the keys of a node.
     *
     * @param keyFile the path of the key file; null if there is no key file
     * @param keys the keys themselves as text; null for none
     * @return null if the node is given no keys
     * @throws ConfigurationException naming the property that is wrong and what it must be; the message never contains
     *     a secret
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
        return new KeySource(file, type, parse(file, readText(file), type));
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

    /** Reads a key file without parsing it. Throws {@link ConfigurationException} if the file is unreadable. */
    static String readText(Path file) {
        return KeyFile.readText(KEY_FILE.name(), file);
    }

    /** Parses the text of a key file. Throws {@link ConfigurationException} if the node cannot use the text. */
    static KeyRing parse(Path file, String text, NodeType type) {
        return fit(KeyFile.parse(KEY_FILE.name(), file, text), type, KEY_FILE, file);
    }

    private static KeyRing fit(KeyRing ring, NodeType type, Property<String> property, Object value) {
        if (ring.scope() == KeyScope.CLIENT && type != NodeType.CLIENT) {
            throw property.refuse(value,
                    "client keys are for clients only; a node of the cluster has cluster keys");
        }
        return ring;
    }
}
