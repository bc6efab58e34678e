package io.synod.node.reading;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.entry.EnvelopePage;
import io.synod.protocol.entry.Envelopes;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.RewrittenBatch;
import io.synod.response.ProblemType;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Gives a client the instances that the acceptors have trimmed, without their values (rule S14). Thread-safe. */
public final class EnvelopePages {

    /** A client applies a page in one round of its loop, so a page ends when it has reached this size. */
    private static final int PAGE_BYTES = 512 << 10;

    /** A page of large values is small, and ends when so many bytes were read for it. */
    private static final long READ_BYTES = 32 << 20;

    private EnvelopePages() {}

    /**
     * Returns the instances from one on, up to the end of the log or a limit in size.
     *
     * @param logId names the log that the client is in
     * @throws ProblemException if the learner is in another log, may have a wrong log, or lacks the first instance
     */
    public static EnvelopePage page(DeliveredLog log, String logId, long first) {
        if (first < 1) {
            throw ProblemException.badRequest("from is " + first + "; must be an instance from 1");
        }
        if (log.availability().isSuspect()) {
            throw ProblemException.unavailable(ProblemType.DOUBTED,
                    "this learner stopped since its log may be wrong: " + log.availability().stopped());
        }
        if (!log.logId().toString().equals(logId)) {
            throw new ProblemException(HttpURLConnection.HTTP_CONFLICT, ProblemType.OTHER_LOG,
                    "this learner is in another log, " + log.logId());
        }
        List<EnvelopePage.Instance> instances = new ArrayList<>();
        try {
            fill(instances, log, first);
        } catch (PositionGoneException e) {
            if (instances.isEmpty()) {
                throw ProblemException.gone(String.valueOf(e.getMessage()));
            }
        } catch (RecordDamagedException e) {
            if (instances.isEmpty()) {
                throw ReadProblems.damaged(e);
            }
        }
        return new EnvelopePage(log.logId(), first, instances);
    }

    private static void fill(List<EnvelopePage.Instance> instances, DeliveredLog log, long first) {
        long pageBytes = 0;
        long readBytes = 0;
        while (pageBytes < PAGE_BYTES && readBytes < READ_BYTES) {
            Delivered delivered = log.get(first + instances.size());
            if (delivered == null) {
                return;
            }
            Bytes batch = Objects.requireNonNullElse(LogEntry.Members.forClients(delivered.batch()), delivered.batch());
            EnvelopePage.Instance instance = new EnvelopePage.Instance(RewrittenBatch.checksumOf(batch),
                    Envelopes.withoutValues(batch), placesOf(delivered));
            instances.add(instance);
            pageBytes += instance.encodedBytes();
            readBytes += delivered.batch().length();
        }
    }

    private static List<EnvelopePage.Place> placesOf(Delivered delivered) {
        List<EnvelopePage.Place> places = new ArrayList<>();
        for (ValueRun run : delivered.runs()) {
            // Each value of an append is a run with the append's number, and the append's place is that of the first.
            if (places.isEmpty() || places.getLast().number() != run.firstNumber()
                    || !places.getLast().session().equals(run.session())) {
                places.add(new EnvelopePage.Place(run.session(), run.firstNumber(), run.firstIndex()));
            }
        }
        return places;
    }
}
