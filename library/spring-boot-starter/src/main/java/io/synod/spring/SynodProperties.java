package io.synod.spring;

import io.synod.lock.Locks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties with which an application finds its cluster, besides {@code synod.url}.
 *
 * @param clusterFile the file that describes the cluster, such as the file that {@code synod up} writes. The properties
 *     synod.http, synod.token-file and synod.ca-file override the lines of this file. Without a file, the application's
 *     {@code paxos.} properties describe the cluster
 * @param http the HTTP addresses of nodes, such as {@code learner-0: 10.0.0.7:8800}. By default, a node's HTTP port is
 *     its UDP port plus 1,000
 * @param tokenFile the file with the token that the application sends to services. It is read again for each
 *     connection
 * @param caFile the file with the certificates to trust. If it is set, services are called over HTTPS
 * @param locks the properties of the lock registry
 * @param metadataStore the properties of the metadata store
 */
@ConfigurationProperties("synod")
public record SynodProperties(
        @Nullable Path clusterFile,
        @DefaultValue Map<String, String> http,
        @Nullable Path tokenFile,
        @Nullable Path caFile,
        @DefaultValue LocksOf locks,
        @DefaultValue MetadataStoreOf metadataStore) {

    /**
     * The properties of the lock registry.
     *
     * @param name the name of the set of locks in the log. Applications that use the same name share the locks. An
     *     application that uses the registry must set it
     * @param lease how long a process keeps a lock after its last renewal
     */
    public record LocksOf(@Nullable String name, @DefaultValue("10s") Duration lease) {

        public LocksOf {
            if (lease.toMillis() < 1) {
                throw new IllegalArgumentException("synod.locks.lease must be at least 1ms, such as " + Locks.LEASE);
            }
        }
    }

    /**
     * The properties of the metadata store.
     *
     * @param name the store's name in the log. Applications that use the same name share the store. An application
     *     that uses the store must set it
     */
    public record MetadataStoreOf(@Nullable String name) {}
}
