package io.synod.boot.config;

import java.security.Security;
import org.jspecify.annotations.Nullable;

/** Sets how long a service's JVM remembers the addresses of names. */
final class DnsCache {

    private DnsCache() {}

    /**
     * Lowers Java's 30 s for a successful lookup to 5 s, and its 10 s for a failed one to 1 s, so that a member that
     * has moved is found soon. A time that the operator has set stays. The JVM reads the times at its first lookup, so
     * this call must come before it.
     */
    static void lowerDefaults() {
        // The security property would override this system property.
        if (System.getProperty("sun.net.inetaddr.ttl") == null) {
            replaceDefault("networkaddress.cache.ttl", null, "5");
        }
        // The JDK's own file java.security sets this property to 10.
        replaceDefault("networkaddress.cache.negative.ttl", "10", "1");
    }

    private static void replaceDefault(String property, @Nullable String javaDefault, String seconds) {
        String present = Security.getProperty(property);
        if (present == null || present.equals(javaDefault)) {
            Security.setProperty(property, seconds);
        }
    }
}
