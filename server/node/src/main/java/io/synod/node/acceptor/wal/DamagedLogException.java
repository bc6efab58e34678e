package io.synod.node.acceptor.wal;

import java.io.IOException;

/** The disk does not give bytes that were durable. The message names the file. No error of the host has this type. */
public final class DamagedLogException extends IOException {

    DamagedLogException(String message) {
        super(message);
    }

    DamagedLogException(String message, Throwable cause) {
        super(message, cause);
    }
}
