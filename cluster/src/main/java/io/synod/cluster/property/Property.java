package io.synod.cluster.property;

import org.jspecify.annotations.Nullable;

/**
 * The single declaration of a property. This declaration determines the property's spellings, its default, its checks,
 * and its row in {@code docs/reference/configuration.md}.
 *
 * @param <T> the type of its values
 * @param name the whole name in its usual spelling, such as {@code paxos.cluster.name}
 * @param topic the section of {@code docs/reference/configuration.md} that lists the property
 * @param type reads a value and knows its bounds
 * @param byDefault the default as a user would write it; null if there is no default, or if the default follows from
 *     other properties
 * @param meaning the description for {@code docs/reference/configuration.md}, as whole sentences in Markdown
 */
public record Property<T>(String name, Topic topic, ValueType<T> type, @Nullable String byDefault, String meaning) {

    /** The sections of {@code docs/reference/configuration.md}. */
    public enum Topic {
        CLUSTER, NETWORK_AND_SECURITY, STORAGE, LIMITS, LOGS, ADVANCED
    }

    /**
     * Returns the exception that refuses a value of this property.
     *
     * @param value the wrong value; null if the value is missing
     * @param wanted what the value must be, or what to do
     */
    public ConfigurationException refuse(@Nullable Object value, String wanted) {
        return new ConfigurationException(name, value, wanted);
    }

    @Override
    public String toString() {
        return name;
    }
}
