package io.synod.cli.shared;

import io.synod.cluster.RetentionLimits;
import io.synod.cluster.property.ConfigurationException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --retention}. */
public final class RetentionOption {

    @Option(names = "--retention", paramLabel = "LIMITS",
            description = "how much of the log learners keep: unlimited, or limits such as age=30d,bytes=20GB,"
                    + "instances=unlimited. Default: unlimited. 'synod retention' shows and changes the limits later")
    private @Nullable String text;

    public boolean isGiven() {
        return text != null;
    }

    /**
     * Returns the limits that the option gives.
     *
     * @throws ConfigurationException if they are wrong
     */
    public RetentionLimits limits() {
        return text == null ? RetentionLimits.NONE : RetentionLimits.parse("--retention", text);
    }
}
