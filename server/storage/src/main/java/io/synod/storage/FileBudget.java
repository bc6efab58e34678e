package io.synod.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Divides the limit on a process's open files between HTTP connections and the stores, since a store that cannot open a
 * file for a commit stops until a restart.
 */
public record FileBudget(long limit) {

    private static final Pattern LIMIT = Pattern.compile("Max open files +(\\d{1,18}) ");
    private static final int CONNECTIONS_MAX = 8_192;
    private static final int RESERVE = 2_048;

    /** Each open segment keeps up to 8 KiB of its table in memory, and up to 16 KiB that were read ahead. */
    private static final int SEGMENTS_MAX = 1_024;

    /** Returns the budget of this process. A system that does not tell its limit is taken to have just enough. */
    public static FileBudget ofThisProcess() {
        try {
            Matcher limit = LIMIT.matcher(Files.readString(Path.of("/proc/self/limits")));
            return new FileBudget(limit.find() ? Long.parseLong(limit.group(1)) : Long.MAX_VALUE);
        } catch (IOException e) {
            return new FileBudget(CONNECTIONS_MAX + RESERVE);
        }
    }

    /** Returns how many HTTP connections a service accepts. */
    public int connections() {
        return (int) Math.min(CONNECTIONS_MAX, Math.max(limit / 2, limit - RESERVE));
    }

    /** Returns how many files a learner's store keeps open. The acceptor, the index and the JVM get as many. */
    public int segments() {
        return (int) Math.min(SEGMENTS_MAX, (limit - connections()) / 2);
    }
}
