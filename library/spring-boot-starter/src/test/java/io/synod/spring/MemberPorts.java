package io.synod.spring;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Gives out ports for embedded members. Each JVM of the tests has ports of its own, below those that the system gives
 * to a socket that asks for any.
 */
public final class MemberPorts {

    private static final int PORTS = 100;
    private static final int FIRST = 20_000 + PORTS * Integer.getInteger("synod.fork", 0);
    private static final AtomicInteger GIVEN = new AtomicInteger();

    private MemberPorts() {}

    /** Returns a UDP port. The member's HTTP port is 1,000 higher. */
    public static int next() {
        return FIRST + GIVEN.getAndIncrement() % PORTS;
    }
}
