package io.synod.spring;

import io.synod.lock.Locks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How an application finds its cluster.
 *
 * @param clusterFile the file that describes the cluster, such as the one that {@code synod up} writes. The next three win over its lines. Without it, the {@code paxos.} properties
 *     of the application do
 * @param http where nodes answer HTTP, such as {@code learner-0: 10.0.0.7:8800}; by default 1,000 above their UDP ports
 * @param tokenFile the file with the token to show to services over HTTP
 * @param caFile the file with the certificates to trust; with it, services are called over HTTPS
 * @param locks the lock registry
 * @param metadataStore the metadata store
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
     * The lock registry.
     *
     * @param name names its locks in the log; applications with one name share them
     * @param lease how long a lock holds whose process is not heard of any more
     */
    public record LocksOf(@DefaultValue("spring-locks") String name, @DefaultValue("10s") Duration lease) {

        public LocksOf {
            if (lease.toMillis() < 1) {
                throw new IllegalArgumentException("synod.locks.lease must be at least 1ms, such as " + Locks.LEASE);
            }
        }
    }

    /**
     * The metadata store.
     *
     * @param name names it in the log; applications with one name share it
     */
    public record MetadataStoreOf(@DefaultValue("spring-metadata") String name) {}
}
