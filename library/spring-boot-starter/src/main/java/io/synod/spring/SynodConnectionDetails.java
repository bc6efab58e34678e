package io.synod.spring;

import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;

/**
 * Describes how to reach a cluster of services. A bean of this type, such as one from a service connection, overrides
 * all application properties that name a cluster.
 */
public interface SynodConnectionDetails extends ConnectionDetails {

    /**
     * Returns the connection string, or null if the other methods describe the cluster. If the string has no token, the
     * application's {@link SynodTokenSupplier} is asked, if there is one.
     */
    default @Nullable String url() {
        return null;
    }

    /** Returns the file that describes the cluster, or null if the {@link #properties} alone describe it. */
    default @Nullable Path clusterFile() {
        return null;
    }

    /**
     * Returns properties with the same names as in a cluster file, such as {@code paxos.cluster.replicas} or
     * {@code synod.token-file}. These properties override the lines of the file.
     */
    default Map<String, String> properties() {
        return Map.of();
    }
}
