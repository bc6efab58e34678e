package io.synod.spring;

import io.synod.Synod;
import io.synod.SynodException;
import io.synod.cluster.http.ConnectionString;
import io.synod.cluster.property.PropertyNames;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.ClassUtils;

/** Finds the cluster that an application's beans or properties describe. */
record ClusterSettings(SynodProperties properties, ConnectionProperties connection, @Nullable SynodTokenSupplier tokens,
        Environment environment) {

    private static final Log LOG = LogFactory.getLog(ClusterSettings.class);
    private static final String EMBEDDED = "io.synod.embedded.EmbeddedSynod";
    private static final String DEADLINE = "paxos.client.deadline";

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
        String url = urlBeside(clusterProperty());
        return url == null ? connectByUdp()
                : urlSettings().connectByProperties(url, properties.tokenFile(), properties.caFile());
    }

    /** Returns the name of a property that describes a cluster elsewhere without a URL; null if none is set. */
    private @Nullable String clusterProperty() {
        if (properties.clusterFile() != null) {
            return "synod.cluster-file";
        }
        if (!properties.http().isEmpty()) {
            return "synod.http";
        }
        return paxosProperties().keySet().stream().filter(name -> name.startsWith("paxos.cluster.")).findFirst()
                .orElse(null);
    }

    /**
     * Returns the connection string that counts; null for none. The variable may be set for other programs, so it gives
     * way where the application's own {@code synod.url} would be a mistake.
     *
     * @param rival another property that says where the log is; null for none
     */
    private @Nullable String urlBeside(@Nullable String rival) {
        String url = connection.url();
        if (url == null) {
            return null;
        }
        if ((rival != null || !ConnectionString.hasScheme(url)) && isUrlFromVariable()) {
            LOG.warn("SYNOD_URL is not used, since " + (rival != null ? rival + " says where the log is"
                    : "it begins with neither synod:// nor synods://"));
            return null;
        }
        if (rival != null) {
            throw new SynodException("synod.url and " + rival + " each say where the log is; set only one of the two");
        }
        return url;
    }

    /** Returns whether only the process's environment has the URL. Otherwise the application has asked for one. */
    private boolean isUrlFromVariable() {
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            ConfigurationProperty url = source.getConfigurationProperty(ConfigurationPropertyName.of("synod.url"));
            if (url != null && !url.getValue().toString().isBlank()
                    && !(source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource)) {
                return false;
            }
        }
        return true;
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
        var unused = urlBeside("synod.embedded.*");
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
