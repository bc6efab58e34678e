package io.synod.node.reading.subscription;

import io.synod.node.reading.ReaderBudget;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;

/**
 * The connection to a {@link Subscriber}'s client. Only that subscriber's thread sends, and a send waits while the
 * client does not read.
 */
public interface SubscriberSocket {

    /** Names the connection in the log and in the name of its thread. */
    String id();

    /** Returns whose part of the {@link ReaderBudget} the subscriber takes. */
    Object application();

    boolean isOpen();

    /**
     * Waits until the client has room for a frame, or is gone. Returns false if the time is over first. A TCP
     * connection cannot tell, so there the send waits instead.
     */
    default boolean awaitRoom(long nanos) throws InterruptedException {
        return true;
    }

    /** Returns whether the client is in another process, so that only its answers to pings show that it lives. */
    default boolean isRemote() {
        return true;
    }

    /**
     * Returns the kind of thread that sends. A service has thousands of readers, and its carriers to itself. Inside an
     * application, a virtual thread may never get a carrier.
     */
    default Thread.Builder sendingThread() {
        return Thread.ofVirtual();
    }

    /** Sends a frame of text, at the next {@link #flush} at the latest. The library takes none. */
    default void sendText(String frame) throws IOException {
        throw new ProtocolException("this connection carries only binary frames");
    }

    /** Sends a binary frame at once. The buffer belongs to the connection from now on. */
    void sendBinary(ByteBuffer frame) throws IOException;

    default void flush() throws IOException {}

    /** Sends a ping at once. Only a remote client gets any. */
    default void ping() throws IOException {}

    /** Closes the connection with a close code of RFC 6455, and a reason of at most 123 bytes. */
    void close(int code, String reason) throws IOException;
}
