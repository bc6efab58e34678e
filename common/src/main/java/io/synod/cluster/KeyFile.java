package io.synod.cluster;

import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.KeyScope;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

/** Files of the keys that datagrams are sealed with. */
public final class KeyFile {

    private static final int BYTES_MAX = 65_536;
    private static final int FINGERPRINT_BYTES = 8;

    private KeyFile() {}

    /**
     * Reads a file.
     *
     * @param named what names the file, such as a property
     * @throws ConfigurationException saying what is wrong, and nothing of a secret
     */
    public static KeyRing read(String named, Path file) {
        try {
            return KeyRing.parse(TextFile.read(file, BYTES_MAX, TextFile.Remarks.ANYWHERE));
        } catch (NoSuchFileException e) {
            throw new ConfigurationException(named, file, "there is no such file; ./synod keygen makes one");
        } catch (IOException e) {
            throw new ConfigurationException(named, file, "it cannot be read: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(named, file, "it is no file of keys: " + e.getMessage());
        }
    }

    /** What a file with these keys holds: what they are good for, then a key a line. */
    public static String text(KeyRing ring) {
        String holder = ring.scope() == KeyScope.CLUSTER
                ? "# Keys of a Synod cluster, for its nodes only: anyone who has them speaks as any of these.\n"
                : "# Keys for clients of a Synod cluster. Anyone who has them speaks as a client.\n";
        return holder + "# The first seals, each is accepted: docs/keys-and-tokens.md says how they are rotated.\n"
                + ring.text();
    }

    /**
     * Returns a fingerprint of each key, by which a client finds out whether it has the cluster's keys. It is the beginning of a
     * hash of the client key, so it is the same for a cluster key and the client key that follows from it, and reveals neither.
     */
    public static List<String> fingerprints(KeyRing ring) {
        return ring.keys().stream()
                .map(key -> HexFormat.of().formatHex(HttpToken.hashOf(key.forClients().text()), 0, FINGERPRINT_BYTES))
                .toList();
    }
}
