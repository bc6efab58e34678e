package io.synod.lock.internal;

import java.util.HexFormat;

/**
 * A process publishes its name by holding a lock whose key contains the name. So a name is in every snapshot, ends like
 * any lease, and is understood by every copy of the table.
 */
public final class ProcessNames {

    /** A long lease keeps the renewals rare. The name of a dead process misleads nobody, and only takes room. */
    public static final long LEASE_MILLIS = 3_600_000;

    private static final String PREFIX = "\0process ";
    private static final int NAME_AT = key(0, 0, "").length();

    private ProcessNames() {}

    /** Returns a key that no other request uses, so that its lock is always free. */
    public static String key(long process, long number, String name) {
        return PREFIX + HexFormat.of().toHexDigits(process) + HexFormat.of().toHexDigits(number) + name;
    }

    static boolean isKey(String key) {
        return key.startsWith(PREFIX) && key.length() >= NAME_AT;
    }

    static String nameIn(String key) {
        return key.substring(NAME_AT);
    }

    /** Returns what stands for the name of a process that has published none. */
    public static String unnamed(long process) {
        return "process " + HexFormat.of().toHexDigits(process);
    }
}
