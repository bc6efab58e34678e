package io.synod.boot.config;

import io.synod.cluster.property.PropertyValues;
import io.synod.node.part.HttpTokens;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.stream.Stream;
import org.springframework.core.env.Environment;

/**
 * How a service's HTTP is guarded.
 *
 * @param tokens whether it asks for tokens
 * @param loopback whether only this host reaches it
 * @param tls whether it is encrypted
 */
public record HttpAccess(boolean tokens, boolean loopback, boolean tls) {

    /** As configured. */
    public static HttpAccess of(Environment environment, PropertyValues properties) {
        return new HttpAccess(HttpTokens.inForce(properties),
                isLoopback(environment.getProperty("server.address", ""))
                        && isLoopback(environment.getProperty("management.server.address", "127.0.0.1")),
                hasTls(environment, "server"));
    }

    /** Returns whether the port that is configured under a prefix, such as {@code server}, has TLS of its own. */
    static boolean hasTls(Environment environment, String prefix) {
        return environment.getProperty(prefix + ".ssl.enabled", Boolean.class, true)
                && Stream.of("bundle", "key-store", "certificate")
                        .anyMatch(source -> environment.containsProperty(prefix + ".ssl." + source));
    }

    /** Returns whether an address is one that only this host reaches; an empty one stands for all. */
    static boolean isLoopback(String address) {
        try {
            return !address.isBlank()
                    && Arrays.stream(InetAddress.getAllByName(address)).allMatch(InetAddress::isLoopbackAddress);
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** Whether anyone who reaches the port may do anything, and others than this host reach it. */
    public boolean isOpen() {
        return !tokens && !loopback;
    }

    /** In a word: {@code tokens}, {@code loopback} or {@code open}. */
    public String label() {
        return tokens ? "tokens" : loopback ? "loopback" : "open";
    }
}
