package io.synod.spring;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties of a replica that runs inside the application. Such a replica needs {@code synod-embedded} on the
 * class path. The application's {@code paxos.} properties also apply to the replica.
 *
 * @param directory the directory in which the replica keeps its stores
 * @param inMemory whether the replica keeps its state in memory only, instead of in a directory
 * @param members the host:port of all members of the cluster. Without members, the replica is a single node and listens
 *     on no port
 * @param id the index of this process in the list of members, from 0
 * @param keyFile the file with the cluster's keys. The file is optional if the member uses only the loopback interface,
 *     and required otherwise
 * @param tokensFile the file of accepted tokens, against which this member checks its HTTP callers
 * @param sslBundle the SSL bundle that this member uses for HTTPS, both as a server and as a client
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
