package io.synod.boot.config;

import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PropertiesText;
import io.synod.cluster.property.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * Decodes configuration files as commands do ({@link TextFile}), and hands their text to Spring Boot's own loaders.
 * Without it properties are read as Latin-1, and a mistake in YAML is a page of stack trace.
 */
abstract sealed class ConfigurationFileLoader implements PropertySourceLoader {

    /** It comes before {@link OfYaml}, so that properties win over YAML in the same folder, as in Spring Boot. */
    @Order(Ordered.HIGHEST_PRECEDENCE)
    static final class OfProperties extends ConfigurationFileLoader {

        @Override
        public String[] getFileExtensions() {
            return new String[] {"properties"};
        }

        @Override
        List<PropertySource<?>> parse(String name, String text, Resource file) throws IOException {
            List<PropertySource<?>> documents = new PropertiesPropertySourceLoader().load(name,
                    inUtf8(PropertiesText.trimmed(text), file), StandardCharsets.UTF_8);
            if (documents.stream().anyMatch(one -> PropertiesText.SECTIONS.stream().anyMatch(one::containsProperty))) {
                throw refused(file, PropertiesText.IS_YAML);
            }
            return documents;
        }
    }

    @Order(Ordered.HIGHEST_PRECEDENCE + 1)
    static final class OfYaml extends ConfigurationFileLoader {

        @Override
        public String[] getFileExtensions() {
            return new String[] {"yml", "yaml"};
        }

        @Override
        List<PropertySource<?>> parse(String name, String text, Resource file) throws IOException {
            List<PropertySource<?>> documents = new YamlPropertySourceLoader().load(name, inUtf8(text, file));
            // Spring gives this name to a document that is a mere text, as the lines of a properties file are.
            if (documents.stream().anyMatch(one -> one.containsProperty("document"))) {
                throw refused(file, "its lines must be 'name: value'");
            }
            return documents.stream().<PropertySource<?>>map(OfYaml::withoutEmptyMaps).toList();
        }

        /**
         * Spring makes a property with an empty text of a map without entries, such as {@code security: {}}, and a
         * service would refuse that property as unknown. An empty text that stands in the file is no plain string: it
         * has its origin.
         */
        private static PropertySource<?> withoutEmptyMaps(PropertySource<?> document) {
            Map<String, Object> properties = new LinkedHashMap<>(((MapPropertySource) document).getSource());
            properties.values().removeIf(value -> value instanceof String text && text.isEmpty());
            return new OriginTrackedMapPropertySource(document.getName(), Collections.unmodifiableMap(properties),
                    true);
        }
    }

    abstract List<PropertySource<?>> parse(String name, String text, Resource file) throws IOException;

    @Override
    public final List<PropertySource<?>> load(String name, Resource file) {
        try {
            return parse(name, TextFile.decode(file.getContentAsByteArray()), file);
        } catch (MarkedYAMLException e) {
            throw refused(file,
                    (e.getProblemMark() == null ? "" : "line " + (e.getProblemMark().getLine() + 1) + ": ")
                            + e.getProblem());
        } catch (IOException | YAMLException | IllegalStateException e) {
            throw refused(file, String.valueOf(e.getMessage()));
        }
    }

    private static ConfigurationException refused(Resource file, String why) {
        return ConfigurationException.unreadable(file.getDescription(), why);
    }

    /** Returns a resource with this text, which messages call by the name of the file. */
    private static Resource inUtf8(String text, Resource file) {
        return new ByteArrayResource(text.getBytes(StandardCharsets.UTF_8)) {
            @Override
            public String getDescription() {
                return file.getDescription();
            }
        };
    }
}
