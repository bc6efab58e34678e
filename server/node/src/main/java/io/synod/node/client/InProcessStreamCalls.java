package io.synod.node.client;

import io.synod.cluster.http.HttpStreamCalls;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.StreamChecks;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.EnvelopePage;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.KeyFindings;
import io.synod.response.ProblemType;
import io.synod.submission.StreamCalls;
import io.synod.submission.outcome.AppendOutcome;
import java.io.IOException;
import java.util.List;

/** Asks a learner in this process about streams and keys. */
public record InProcessStreamCalls(StreamChecks checks) implements StreamCalls.InThisProcess {

    @Override
    public AppendFindings check(LogId log, AtomicAppend append)
            throws IOException, InterruptedException, ImpossibleException {
        try {
            return checks.check(log.toString(), append);
        } catch (ProblemException e) {
            if (e.status() == HttpStreamCalls.BEYOND_THE_END) {
                throw new ImpossibleException(AppendOutcome.Obstacle.BEYOND_THE_END, String.valueOf(e.getMessage()));
            }
            if (e.type() == ProblemType.OTHER_LOG) {
                throw new ImpossibleException(AppendOutcome.Obstacle.OTHER_LOG, String.valueOf(e.getMessage()));
            }
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public EnvelopePage envelopes(LogId log, long first) throws IOException {
        try {
            return checks.envelopes(log.toString(), first);
        } catch (ProblemException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public KeyFindings findKeys(List<Digest> keys) throws IOException, InterruptedException {
        try {
            return checks.findKeys(keys);
        } catch (ProblemException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public String toString() {
        return "the learner of this process";
    }
}
