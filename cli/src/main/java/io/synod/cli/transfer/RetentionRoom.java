package io.synod.cli.transfer;

import io.synod.cluster.RetentionLimits;
import io.synod.response.RetentionStatus;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Counts the bytes that an import appends, and refuses those that retention has no room for. One thread uses it. */
final class RetentionRoom {

    private final RetentionStatus status;
    private final long heldBytes;
    private final RetentionLimits limits;
    private long bytes;

    /** @param heldBytes what the log held before the import */
    RetentionRoom(RetentionStatus status, long heldBytes) {
        this.status = status;
        this.heldBytes = heldBytes;
        this.limits = parse(status.limits());
    }

    private static RetentionLimits parse(String text) {
        return text.isEmpty() ? RetentionLimits.NONE : RetentionLimits.parse("the learner's retention", text);
    }

    /** Returns a count that begins anew. */
    RetentionRoom emptied() {
        return new RetentionRoom(status, heldBytes);
    }

    private long bytesMax() {
        return Objects.requireNonNullElse(limits.bytes(), Long.MAX_VALUE);
    }

    void add(ImportInput.Step step) {
        bytes += step.bytes();
    }

    /** Says why the steps so far do not fit; null if they do. */
    @Nullable
    String refusal() {
        // A log that already drops values is always about full, and would otherwise take no import at all.
        long staying = status.firstInstance() > 1 ? 0 : heldBytes;
        if (bytes == 0 || bytes + staying <= bytesMax()) {
            return null;
        }
        return String.format(Locale.ROOT, "the log's retention keeps %s, the log holds %,d bytes, and the import adds"
                + " at least %,d. That would drop the oldest values of all streams. Raise the limit first, as by"
                + " 'synod retention set bytes=unlimited'", limits.textOf("bytes"), heldBytes, bytes);
    }

    /** Returns the limits by which the imported values will be dropped; empty if they stay. */
    String finiteLimits() {
        return limits.differingFrom(RetentionLimits.UNLIMITED).toString();
    }
}
