package io.synod.spring;

import io.synod.Synod;
import io.synod.SynodException;
import io.synod.cluster.property.PropertyNames;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Finds the cluster that an application's beans or properties describe. */
final class ClusterSettings {

    private static final String EMBEDDED = "io.synod.embedded.EmbeddedSynod";
    private static final String DEADLINE = "paxos.client.deadline";

    private final SynodProperties properties;
    private final ConnectionProperties connection;
    private final @Nullable SynodTokenSupplier tokens;
    private final Environment environment;

    ClusterSettings(SynodProperties properties, ConnectionProperties connection, @Nullable SynodTokenSupplier tokens,
            Environment environment) {
        this.properties = properties;
        this.connection = connection;
        this.tokens = tokens;
        this.environment = environment;
    }

    /** Connects to the cluster that a bean names, whichever cluster the properties name. */
    Synod connect(SynodConnectionDetails details) {
        String url = details.url();
        if (url == null) {
            return connectByUdp(details.clusterFile(), details.properties());
        }
        if (details.clusterFile() != null || !details.properties().isEmpty()) {
            throw new SynodException("the bean SynodConnectionDetails has a url(), and also a clusterFile() or"
                    + " properties(); give only one of the two");
        }
        return urlSettings().connectByDetails(url);
    }

    /** Connects to a cluster elsewhere. */
    Synod connect() {
        String url = connection.url();
        if (url == null) {
            return connectByUdp();
        }
        if (properties.clusterFile() != null) {
            throw besideUrl("synod.cluster-file");
        }
        if (!properties.http().isEmpty()) {
            throw besideUrl("synod.http");
        }
        for (String name : paxosProperties().keySet()) {
            if (name.startsWith("paxos.cluster.")) {
                throw besideUrl(name);
            }
        }
        return urlSettings().connectByProperties(url, properties.tokenFile(), properties.caFile());
    }

    private static SynodException besideUrl(String property) {
        return new SynodException("synod.url (or SYNOD_URL) and " + property
                + " each say where the log is; set only one of the two");
    }

    private UrlSettings urlSettings() {
        return new UrlSettings(connection.deadline() != null ? connection.deadline()
                : Binder.get(environment).bind(DEADLINE, Duration.class).orElse(null), tokens);
    }

    private Map<String, String> withDeadline(Map<String, String> lines) {
        Map<String, String> all = new LinkedHashMap<>(lines);
        if (connection.deadline() != null) {
            all.put(DEADLINE, connection.deadline().toMillis() + "ms");
        }
        return all;
    }

    private Synod connectByUdp(@Nullable Path file, Map<String, String> lines) {
        return file == null ? Synod.connect(withDeadline(lines)) : Synod.connect(file, withDeadline(lines));
    }

    private Synod connectByUdp() {
        if (tokens != null) {
            throw new SynodException("the bean SynodTokenSupplier works only with synod.url, which is not set");
        }
        Map<String, String> lines = properties.clusterFile() == null ? paxosProperties() : new LinkedHashMap<>();
        properties.http().forEach((node, address) -> lines.put("synod.http." + node, address));
        if (properties.tokenFile() != null) {
            lines.put("synod.token-file", properties.tokenFile().toAbsolutePath().toString());
        }
        if (properties.caFile() != null) {
            lines.put("synod.ca-file", properties.caFile().toAbsolutePath().toString());
        }
        if (properties.clusterFile() == null && lines.isEmpty()) {
            throw new SynodException("no cluster is configured. Set synod.url to a connection string,"
                    + " synod.embedded.directory for a node in this process, or synod.embedded.in-memory=true for a"
                    + " node that stores nothing. To connect by UDP, set synod.cluster-file, or"
                    + " paxos.cluster.host=127.0.0.1 for a cluster at the usual ports of this host");
        }
        return connectByUdp(properties.clusterFile(), lines);
    }

    /** Starts a replica in this process. */
    Synod embed(SynodEmbeddedProperties embedded, @Nullable SslBundles bundles) {
        if (connection.url() != null) {
            throw besideUrl("synod.embedded.*");
        }
        if (properties.clusterFile() != null || !properties.http().isEmpty() || properties.caFile() != null) {
            throw new SynodException("synod.embedded.* starts a replica in this process, while synod.cluster-file,"
                    + " synod.http and synod.ca-file describe a cluster elsewhere; set only one of the two");
        }
        if (!ClassUtils.isPresent(EMBEDDED, ClusterSettings.class.getClassLoader())) {
            throw new SynodException("synod.embedded.* needs the dependency io.synod:synod-embedded");
        }
        return EmbeddedSettings.start(embedded, properties.tokenFile(), withDeadline(paxosProperties()), bundles);
    }

    private Map<String, String> paxosProperties() {
        Map<String, String> lines = new LinkedHashMap<>();
        Binder binder = Binder.get(environment);
        for (String name : PropertyNames.all()) {
            // A list may be written as one comma-separated value or as separate elements.
            binder.bind(name, Bindable.listOf(String.class)).ifBound(value -> lines.put(name, String.join(",", value)));
        }
        return lines;
    }
}
