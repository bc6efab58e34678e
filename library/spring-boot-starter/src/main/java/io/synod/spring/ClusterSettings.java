package io.synod.spring;

import io.synod.Synod;
import io.synod.cluster.PropertyNames;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Connects to the cluster that an application's properties describe. */
final class ClusterSettings {

    private ClusterSettings() {}

    static Synod connect(SynodProperties properties, Environment environment) {
        if (properties.clusterFile() != null) {
            return Synod.connect(properties.clusterFile());
        }
        Map<String, String> lines = new LinkedHashMap<>();
        Binder binder = Binder.get(environment);
        for (String name : PropertyNames.all()) {
            // A list may stand on one line or on several.
            binder.bind(name, Bindable.listOf(String.class)).ifBound(value -> lines.put(name, String.join(",", value)));
        }
        properties.http().forEach((node, address) -> lines.put("synod.http." + node, address));
        if (properties.tokenFile() != null) {
            lines.put("synod.token-file", properties.tokenFile().toString());
        }
        if (properties.caFile() != null) {
            lines.put("synod.ca-file", properties.caFile().toString());
        }
        return Synod.connect(lines);
    }
}
