package io.synod.spring;

import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;

/**
 * Says where a cluster of services is. A bean of this type, such as one of a service connection, wins over all properties of the
 * application that name a cluster.
 */
public interface SynodConnectionDetails extends ConnectionDetails {

    /** The file that describes the cluster; null if the {@link #properties} alone do. */
    default @Nullable Path clusterFile() {
        return null;
    }

    /** Lines of a cluster file, such as {@code paxos.cluster.replicas} or {@code synod.token-file}. They win over the file's. */
    default Map<String, String> properties() {
        return Map.of();
    }
}
