package io.synod.internal.read.learner;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The reading end of an open WebSocket. One thread uses it, and any thread may close it. */
interface FrameSource {

    /**
     * Waits for the next binary message, which the caller may use until the next call. Returns null if none comes in
     * time, or earlier if {@linkplain #pollBytesReceived other bytes have come}.
     *
     * @throws LearnerException once the WebSocket has ended
     */
    @Nullable
    ByteBuffer receive(long nanos) throws LearnerException, InterruptedException;

    /** Returns whether any byte has arrived since the last call of this method. */
    boolean pollBytesReceived();

    /** Returns whether a part of an unfinished message has arrived since the last call of this method. */
    boolean pollPartReceived();

    /** Sends a ping. A ping that cannot be sent stays unanswered. */
    void ping();

    void close();
}
