package io.synod.internal.read;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.util.HexFormat;

/** Names the owners of this process, so that an operator can find the process. */
final class OwnerNames {

    private static final int HOST_CHARS_MAX = 200;
    private static final String PROCESS = printable(host(), HOST_CHARS_MAX) + ":" + ProcessHandle.current().pid();
    private static final SecureRandom RANDOM = new SecureRandom();

    private OwnerNames() {}

    /** Returns a new name of the form HOST:PID/RANDOM. */
    static String next() {
        return PROCESS + "/" + HexFormat.of().toHexDigits(RANDOM.nextLong(), 12);
    }

    /** The environment comes first, because the JDK tells the name only after it has resolved it. */
    private static String host() {
        String named = System.getenv("HOSTNAME");
        try {
            return named == null || named.isBlank() ? InetAddress.getLocalHost().getHostName() : named;
        } catch (UnknownHostException e) {
            return "unknown-host";
        }
    }

    /** Returns a text as ASCII that the log accepts as a name. */
    static String printable(String text, int charsMax) {
        return text.substring(0, Math.min(text.length(), charsMax)).replaceAll("[^!-~]", "?");
    }
}
