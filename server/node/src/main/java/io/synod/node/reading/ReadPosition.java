package io.synod.node.reading;

import io.synod.learner.output.ReadIndex;
import io.synod.node.learner.call.ReadIndexes;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.LogId;
import io.synod.response.JsonDoc;
import io.synod.response.ProblemType;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Up to where the log is delivered at a learner.
 *
 * @param log names the log
 * @param instance the last instance delivered; 0 if the log is empty
 */
@JsonDoc(name = "ReadPosition")
public record ReadPosition(String log, long instance) {

    /** As long as a client-service waits for an outcome, by default. */
    public static final long WAIT_MILLIS_DEFAULT = 10_000;
    public static final long WAIT_MILLIS_MAX = 60_000;

    /** A linearizable read waits so long for its read index. Its caller had better ask another learner then. */
    public static final long PAGE_WAIT_MILLIS = 3_000;

    /** Gives read indexes, as {@link ReadIndexes#await(long)} does. */
    @FunctionalInterface
    public interface Source {

        ReadIndex await(long waitMillis) throws InterruptedException;
    }

    /**
     * Waits until a log has all that was acknowledged anywhere before the call (rule M11).
     *
     * @return the read index that the log has reached
     * @throws ProblemException if the log does not get there in time
     */
    public static ReadIndex awaitReadable(Source source, DeliveredLog log) throws InterruptedException {
        try {
            ReadIndex readIndex = source.await(PAGE_WAIT_MILLIS);
            // A learner that begins after a trim has passed the trimmed instances, although its log is still empty.
            if (log.last() < readIndex.instance()) {
                throw ProblemException.unavailable(ProblemType.NOT_DELIVERED, "this learner holds nothing yet, but"
                        + " the log reaches instance " + readIndex.instance() + "; ask another learner");
            }
            return readIndex;
        } catch (ProblemException e) {
            // Callers learn a learner's first instance from a page, or from any refusal of one.
            throw e.with("firstInstance", log.first());
        }
    }

    /** Returns the instance that confirms a page of a log, or null without a read index. */
    static @Nullable Long confirmation(@Nullable ReadIndex readIndex, LogId log) {
        if (readIndex == null) {
            return null;
        }
        if (!readIndex.logId().equals(log)) {
            throw ProblemException
                    .unavailable("this learner has changed to log " + log + " during the read; ask again");
        }
        return readIndex.instance();
    }

    /**
     * Waits for the linearizable read index, as long as the parameter {@code wait} says.
     *
     * @param reached the read index if the server has already waited for it
     * @throws ProblemException if the query is wrong, or the learner does not get there
     */
    public static ReadPosition await(ReadIndexes points, Map<String, String[]> query, @Nullable ReadIndex reached)
            throws InterruptedException {
        long millis = new ReadParameters(query, "wait").number("wait", WAIT_MILLIS_DEFAULT, 1, WAIT_MILLIS_MAX);
        ReadIndex readIndex = reached == null ? points.await(millis) : reached;
        return new ReadPosition(readIndex.logId().toString(), readIndex.instance());
    }
}
