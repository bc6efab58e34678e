package io.synod.node.part;

import java.io.IOException;
import java.net.InetSocketAddress;

/** A UDP address cannot be bound, because it is in use or does not belong to this host. */
public final class UdpBindException extends RuntimeException {

    private final InetSocketAddress bind;

    public UdpBindException(InetSocketAddress bind, IOException cause) {
        super("UDP " + bind.getAddress().getHostAddress() + ":" + bind.getPort() + " cannot be bound: "
                + cause.getMessage(), cause);
        this.bind = bind;
    }

    /** The address that was requested. */
    public InetSocketAddress bind() {
        return bind;
    }
}
