package io.synod.spring;

import io.synod.Synod;
import io.synod.SynodException;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ConnectionString;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PaxosProperties;
import io.synod.cluster.property.PropertyNames;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.ClassUtils;

/** Finds the cluster that an application's beans or properties describe. */
record ClusterSettings(SynodProperties properties, ConnectionProperties connection, @Nullable SynodTokenSupplier tokens,
        Environment environment) {

    private static final String VARIABLE = "SYNOD_URL";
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
        String url = connection.url();
        String rival = clusterProperty();
        if (url != null && rival == null) {
            if (isUrlFromVariable()) {
                var unused = UrlSettings.parse(VARIABLE, url);
            }
            return urlSettings().connectByProperties(url, properties.tokenFile(), properties.caFile());
        }
        if (url != null && rival != null) {
            Path file = properties.clusterFile();
            requireNoOtherCluster(url, rival, List.of(rival),
                    () -> file == null ? ClusterFile.of(udpLines()) : ClusterFile.read(file, udpLines()));
        }
        return connectByUdp();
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
     * Refuses a connection string beside another setting that says where the log is. The variable may be set for other
     * programs, so it is allowed if it names the same cluster, or if Spring ranks the setting above the environment, as
     * it does with the command line and with the properties of a test.
     *
     * @param deciding the properties of the other setting that name its cluster
     * @param cluster gives the other setting's cluster; null if that cluster has no address
     */
    private void requireNoOtherCluster(String url, String rival, List<String> deciding,
            Supplier<@Nullable ClusterFile> cluster) {
        if (!isUrlFromVariable()) {
            throw new SynodException("synod.url and " + rival + " each say where the log is; set only one of the two");
        }
        if (outranksVariable(deciding)) {
            return;
        }
        ConnectionString parsed = UrlSettings.parse(VARIABLE, url);
        ClusterFile other;
        try {
            other = cluster.get();
        } catch (ConfigurationException e) {
            throw new SynodException(rival + ": " + e.getMessage(), e);
        }
        if (other == null || !other.sharesAHostWith(parsed)) {
            throw new SynodException(VARIABLE + " names " + parsed + ", but " + rival + " names a cluster that has none"
                    + " of those addresses. Remove " + rival + " to use the URL, or else unset " + VARIABLE
                    + " or give the application --synod.url=");
        }
    }

    private boolean outranksVariable(List<String> names) {
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource) {
                return false;
            }
            if (names.stream().map(ConfigurationPropertyName::of).anyMatch(name -> isSetIn(source, name))) {
                return true;
            }
        }
        return false;
    }

    /** An empty value and {@code false} take a setting back, so they choose no cluster. */
    private static boolean isSetIn(ConfigurationPropertySource source, ConfigurationPropertyName name) {
        ConfigurationProperty property = source.getConfigurationProperty(name);
        return property == null ? source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT
                : !property.getValue().toString().strip().matches("(?i)|false");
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
        Map<String, String> lines = udpLines();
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

    private Map<String, String> udpLines() {
        Map<String, String> lines = properties.clusterFile() == null ? paxosProperties() : new LinkedHashMap<>();
        properties.http().forEach((node, address) -> lines.put("synod.http." + node, address));
        return lines;
    }

    /** Starts a replica in this process. */
    Synod embed(SynodEmbeddedProperties embedded, @Nullable SslBundles bundles) {
        String url = connection.url();
        if (url != null) {
            requireNoOtherCluster(url, "synod.embedded.*",
                    List.of("synod.embedded.in-memory", "synod.embedded.directory", "synod.embedded.members"),
                    () -> embedded.members().isEmpty() ? null : ClusterFile.of(
                            Map.of(PaxosProperties.REPLICAS.name(), String.join(",", embedded.members()))));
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
