package io.synod.udp.address;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** Resolves a host name. It is never called on the loop's thread, so it may take a long time. */
@FunctionalInterface
public interface NameResolver {

    InetAddress resolve(String host) throws UnknownHostException;

    /** Returns the JVM's resolver, which caches by the JVM's settings. */
    static NameResolver system() {
        return InetAddress::getByName;
    }
}
