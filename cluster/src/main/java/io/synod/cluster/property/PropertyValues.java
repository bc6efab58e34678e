package io.synod.cluster.property;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The properties that a user has set, under any spelling of their names. A value is parsed and checked only when it is
 * asked for. A file may therefore contain placeholders that only services can fill in. A command can still use that
 * file, as long as it does not ask for a value with a placeholder. Immutable.
 */
public final class PropertyValues {

    /** The settings, keyed by the {@link PropertyNames#uniform} form of their names. */
    private final Map<String, Setting> settings = new LinkedHashMap<>();
    private final boolean refusesPlaceholders;

    /**
     * Creates the values from the settings that were read.
     *
     * @param refusesPlaceholders whether to refuse a value that still contains a <code>${...}</code> placeholder
     */
    public PropertyValues(Collection<Setting> read, boolean refusesPlaceholders) {
        for (Setting setting : read) {
            settings.put(PropertyNames.uniform(setting.name()), setting);
        }
        this.refusesPlaceholders = refusesPlaceholders;
    }

    /**
     * Creates the values from a map of property names to texts. An element of a list has an index, as in
     * {@code paxos.cluster.replicas[0]}.
     *
     * @throws ConfigurationException if a property name is unknown
     */
    public static PropertyValues of(Map<String, String> properties) {
        List<Setting> settings = new ArrayList<>();
        for (Map.Entry<String, String> property : properties.entrySet()) {
            String name = property.getKey();
            if (!PropertyNames.isKnown(name)) {
                throw PropertyNames.unknown(name, "settings");
            }
            settings.add(new Setting(name, property.getValue(), settings.size() + 1));
        }
        return new PropertyValues(settings, false);
    }

    /**
     * Returns a copy in which the given properties override these values. A list that is given as one comma-separated
     * text replaces all elements of the former list.
     */
    public PropertyValues with(Map<String, String> others) {
        List<Setting> all = new ArrayList<>(settings.values());
        all.addAll(of(others).settings.values());
        return new PropertyValues(all, refusesPlaceholders);
    }

    /**
     * Returns the value of a property that has a default.
     *
     * @throws ConfigurationException if the user has set an invalid value
     */
    public <T> T get(Property<T> property) {
        T set = find(property);
        return set != null ? set
                : property.type().parse(property.name(),
                        Objects.requireNonNull(property.byDefault(), property.name() + " has no default"));
    }

    /**
     * Returns the value that the user has set; null if the property is not set. A blank value counts as not set, unless
     * the property is of type text.
     *
     * @throws ConfigurationException if the value is wrong
     */
    @SuppressWarnings("unchecked") // the values of a TextList are lists of texts
    public <T> @Nullable T find(Property<T> property) {
        String text = text(property.name());
        if (text == null) {
            return property.type() instanceof ValueType.TextList ? (T) elements(property.name()) : null;
        }
        return text.isBlank() && !(property.type() instanceof ValueType.Text) ? null
                : property.type().parse(property.name(), text);
    }

    private @Nullable List<String> elements(String name) {
        List<String> elements = new ArrayList<>();
        for (String element = text(name + "[0]"); element != null; element = text(name + "[" + elements.size() + "]")) {
            elements.add(element);
        }
        if (named(name + "[").size() > elements.size()) {
            throw new ConfigurationException(name + "[" + elements.size() + "]", null,
                    "ids start at 0 and have no gap, and a later entry of the list is there");
        }
        return elements.isEmpty() ? null : List.copyOf(elements);
    }

    /** Returns the text that the user has set under a name; null if nothing is set under that name. */
    public @Nullable String text(String name) {
        Setting setting = settings.get(PropertyNames.uniform(name));
        if (setting == null) {
            return null;
        }
        if (refusesPlaceholders && setting.hasPlaceholder()) {
            throw new ConfigurationException(name, setting.value(),
                    "only services fill in ${...}; write the value itself");
        }
        setting.requireUnconditional();
        return setting.value();
    }

    /** Returns the settings whose names begin with a prefix, in the order in which they were written. */
    public List<Setting> named(String prefix) {
        String uniform = PropertyNames.uniform(prefix);
        List<Setting> named = new ArrayList<>();
        for (Map.Entry<String, Setting> each : settings.entrySet()) {
            if (each.getKey().startsWith(uniform)) {
                named.add(each.getValue());
            }
        }
        return named;
    }
}
