package io.synod.cluster.property;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Thrown for a configuration that cannot be used. The message is one line that names the property, its value, and what
 * is allowed.
 */
public final class ConfigurationException extends RuntimeException {

    /**
     * Creates the exception for a wrong or missing value.
     *
     * @param property the property's name, such as {@code paxos.id}
     * @param value the value that is wrong; null if the value is missing
     * @param wanted what the value must be, or what to do
     */
    public ConfigurationException(String property, @Nullable Object value, String wanted) {
        this(property + (value == null ? " is not set" : " is '" + value + "'") + "; " + wanted);
    }

    private ConfigurationException(String message) {
        super(message);
    }

    /** Returns the exception for a property that does not exist. */
    public static ConfigurationException unknown(String property, String where, String wanted) {
        return new ConfigurationException(property + " (" + where + ") is not known; " + wanted);
    }

    /**
     * Returns the exception for a text that cannot be read. The message says where and why, but does not quote the
     * text, because the text may be a secret.
     */
    public static ConfigurationException unreadable(String where, String why) {
        return new ConfigurationException(where + ": " + why);
    }

    /** Returns a copy whose message begins with the file in which the problem was found. */
    public ConfigurationException in(Path file) {
        return new ConfigurationException(file + ": " + getMessage());
    }
}
