package io.synod.cli.cluster;

import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ServiceCalls;
import io.synod.protocol.NodeType;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The connection string with which applications reach a local cluster.
 *
 * @param hosts the HTTP addresses, separated by commas
 * @param tokenFile the file with the applications' token; null if {@code synod up} has made none
 * @param authority the absolute path of the certificates to trust; null without TLS
 */
public record ApplicationUrl(String hosts, @Nullable Path tokenFile, @Nullable Path authority) {

    /** Returns the string for a plan that has been written to the directory. */
    public static ApplicationUrl of(DataDirectory data, ClusterPlan plan) {
        String hosts = Stream.of(NodeType.REPLICA, NodeType.LEARNER, NodeType.CLIENT)
                .flatMap(type -> plan.services().stream().filter(service -> service.type() == type))
                .map(service -> ClusterPlan.HOST + ":" + plan.httpPort(service)).collect(Collectors.joining(","));
        HttpProtection protection = data.protection();
        return new ApplicationUrl(hosts,
                protection.tokens() ? data.path().resolve(HttpProtection.APPLICATION_TOKEN) : null,
                protection.tls() ? data.path().resolve(HttpProtection.AUTHORITY)
                        : data.namedFile(ServiceCalls.CA_FILE, ClusterFile.CA_FILE));
    }

    /** Returns the string with the word {@code TOKEN} in place of the secret. */
    public String printable() {
        return text(tokenFile == null ? "" : "TOKEN@");
    }

    /** Returns the string with the secret. */
    String whole() throws IOException {
        return text(tokenFile == null ? "" : escape(ServiceCalls.readToken(tokenFile)) + "@");
    }

    private String text(String credentials) {
        return authority == null ? "synod://" + credentials + hosts
                : "synods://" + credentials + hosts + "?ca=" + escape(authority.toString()).replace("%2F", "/");
    }

    /** The clients do not take a plus sign for a space. */
    private static String escape(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
