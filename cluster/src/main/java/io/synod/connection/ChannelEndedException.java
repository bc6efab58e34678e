package io.synod.connection;

import java.io.IOException;

/** Says that a channel carries nothing more, because one of its ends has closed it or its connection has ended. */
public final class ChannelEndedException extends IOException {

    private final int code;

    ChannelEndedException(int code, String reason) {
        super(reason);
        this.code = code;
    }

    /** Returns a close code of WebSockets, or a status of HTTP. */
    public int code() {
        return code;
    }

    /** Every call ends with this exception, and the place where it was made says nothing about the cause. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
