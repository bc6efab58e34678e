package io.synod.spring;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The connection string and the deadline. They are not in {@link SynodProperties}, because the components of that
 * record are public API.
 *
 * @param url the connection string, such as synods://TOKEN@one,two,three. An empty string counts as none
 * @param deadline how long an append or a command is tried while the cluster does not serve, from 1ms to 1d. With
 *     synod.url, reads are tried as long. The default is paxos.client.deadline, or else 10s
 */
@ConfigurationProperties("synod")
record ConnectionProperties(@Nullable String url, @Nullable Duration deadline) {

    ConnectionProperties {
        url = url == null || url.isBlank() ? null : url;
        if (deadline != null && (deadline.compareTo(Duration.ofDays(1)) > 0 || deadline.toMillis() < 1)) {
            throw new IllegalArgumentException("synod.deadline must be between 1ms and 1d, such as 10s");
        }
    }

    /** Leaves the connection string out, because it may have a token. */
    @Override
    public String toString() {
        return "ConnectionProperties[deadline=" + deadline + "]";
    }
}
