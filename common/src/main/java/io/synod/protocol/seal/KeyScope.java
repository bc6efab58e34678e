package io.synod.protocol.seal;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says which kinds of node the holder of a key can act as. */
public enum KeyScope {
    /** The holder can act as any node of the cluster. Acceptors, proposers, learners and replicas hold such a key. */
    CLUSTER,
    /**
     * The holder can act only as a client. A client key is derived from the cluster key with the same id, but the
     * cluster key cannot be derived from the client key. So the holder can neither read nor forge the datagrams between
     * the cluster's nodes.
     */
    CLIENT;

    /** Returns the name of this scope in a key file. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<KeyScope> of(String label) {
        return Arrays.stream(values()).filter(scope -> scope.label().equals(label)).findFirst();
    }

    static String labels() {
        return Arrays.stream(values()).map(KeyScope::label).collect(Collectors.joining(" or "));
    }
}
