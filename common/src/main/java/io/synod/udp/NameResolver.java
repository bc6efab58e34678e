package io.synod.udp;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;

/** Resolves a host name. It is never called on the loop's thread, so it may take long. */
@FunctionalInterface
public interface NameResolver {

    InetAddress resolve(String host) throws UnknownHostException;

    /**
     * Returns the system's resolver. By default Java caches a successful lookup for 30 s and a failed lookup for 10 s.
     * This method lowers the cache time of failed lookups to 1 s. It also lowers the cache time of successful lookups
     * to 5 s, unless that time is already configured.
     */
    static NameResolver system() {
        setIfUnset("networkaddress.cache.ttl", "5");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        return InetAddress::getByName;
    }

    private static void setIfUnset(String property, String seconds) {
        if (Security.getProperty(property) == null) {
            Security.setProperty(property, seconds);
        }
    }
}
