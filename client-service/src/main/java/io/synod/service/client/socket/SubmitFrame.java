package io.synod.service.client.socket;

import io.synod.boot.submit.AppendRequest;
import io.synod.protocol.stream.Labels;
import org.jspecify.annotations.Nullable;

/** What a text frame of {@code /ws/submit} asks for. */
sealed interface SubmitFrame {

    /** Values that all get the same streams and headers, which may be none. */
    record Values(ValueBatch batch, Labels labels) implements SubmitFrame {}

    /**
     * An append, which has one number.
     *
     * @param key the client's own idempotency key, which is not checked yet; null if it has given none
     */
    record Append(long number, AppendRequest request, @Nullable String key) implements SubmitFrame {}
}
