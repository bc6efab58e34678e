package io.synod.cluster.property;

/**
 * A property as it is written in a file.
 *
 * @param name its name as it is spelled there, with an index for an element of a list
 * @param value its value, without blanks at the end
 * @param line the line on which it begins, from 1
 * @param isConditional whether it stands in a YAML document that services read only under a condition, such as a
 *     profile
 */
public record Setting(String name, String value, int line, boolean isConditional) {

    public Setting(String name, String value, int line) {
        this(name, value, line, false);
    }

    /** @throws ConfigurationException if only a service can know whether this setting applies */
    public void requireUnconditional() {
        if (isConditional) {
            throw ConfigurationException.unreadable("line " + line, name + " depends on spring.config.activate, which"
                    + " only services evaluate; set it only in documents without a condition");
        }
    }

    /** Returns whether the value has a <code>${...}</code> placeholder, which only a service can fill in. */
    public boolean hasPlaceholder() {
        return value.contains("${");
    }
}
