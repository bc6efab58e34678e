package io.synod.spring;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * A replica inside the application, which needs {@code synod-embedded} on the class path. The {@code paxos.} properties of the
 * application are that replica's.
 *
 * @param directory where the replica keeps its stores
 * @param inMemory whether it stores nothing instead
 * @param members the host:port of all members of the cluster; without them the replica is a single node, and has no port
 * @param id the place of this process among the members, from 0
 * @param keyFile the file of the cluster's keys, which members beyond the loopback need
 * @param tokensFile the file of the tokens that may call this member over HTTP
 * @param sslBundle the SSL bundle with which this member answers and calls over HTTPS
 */
@ConfigurationProperties(prefix = "synod.embedded", ignoreUnknownFields = false)
public record SynodEmbeddedProperties(
        @Nullable Path directory,
        @DefaultValue("false") boolean inMemory,
        @DefaultValue List<String> members,
        @Nullable Integer id,
        @Nullable Path keyFile,
        @Nullable Path tokensFile,
        @Nullable String sslBundle) {

    /** Returns whether the application has set any of these properties. */
    boolean isSet() {
        return directory != null || inMemory || !members.isEmpty() || id != null || keyFile != null
                || tokensFile != null || sslBundle != null;
    }
}
