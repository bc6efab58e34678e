package io.synod.cluster.key;

import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.TextFile;
import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.KeyScope;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

/** Reads and formats the files that hold the keys for encrypting and authenticating datagrams. */
public final class KeyFile {

    private static final int BYTES_MAX = 65_536;
    private static final int FINGERPRINT_BYTES = 8;

    private KeyFile() {}

    /**
     * Reads a key file.
     *
     * @param named the property or option that names the file, for the error message
     * @throws ConfigurationException with a message that says what is wrong and never contains a secret
     */
    public static KeyRing read(String named, Path file) {
        return parse(named, file, readText(named, file));
    }

    static String readText(String named, Path file) {
        try {
            return TextFile.read(file, BYTES_MAX);
        } catch (NoSuchFileException e) {
            throw new ConfigurationException(named, file, "there is no such file; ./synod keygen makes one");
        } catch (IOException e) {
            throw new ConfigurationException(named, file, "it cannot be read: " + e.getMessage());
        }
    }

    static KeyRing parse(String named, Path file, String text) {
        try {
            return KeyRing.parse(text);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(named, file, "it is no file of keys: " + e.getMessage());
        }
    }

    /** Returns the text of a key file: a comment that says what the keys allow, and then one key per line. */
    public static String text(KeyRing ring) {
        String holder = ring.scope() == KeyScope.CLUSTER
                ? "# Keys of a Synod cluster, for its nodes only: anyone who has them speaks as any of these.\n"
                : "# Keys for clients of a Synod cluster. Anyone who has them speaks as a client.\n";
        return holder + "# The first seals, each is accepted:"
                + " docs/operate/keys-and-tokens.md says how they are rotated.\n"
                + ring.text();
    }

    /**
     * Returns a fingerprint of each key, so that a client can check whether its keys match the cluster's. Nodes hold
     * cluster keys, while clients hold client keys that are derived from the cluster keys. A fingerprint is the first
     * bytes of a hash of the client key, so nodes and clients compute the same fingerprint. The fingerprint reveals
     * neither key.
     */
    public static List<String> fingerprints(KeyRing ring) {
        return ring.keys().stream()
                .map(key -> HexFormat.of().formatHex(HttpToken.hashOf(key.forClients().text()), 0, FINGERPRINT_BYTES))
                .toList();
    }
}
