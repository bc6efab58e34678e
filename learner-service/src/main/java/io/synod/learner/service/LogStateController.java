package io.synod.learner.service;

import io.synod.learner.LearnerSnapshot;
import io.synod.learner.log.DeliveredLog;
import io.synod.learner.log.PositionGoneException;
import io.synod.learner.storage.Checkpoints;
import io.synod.learner.storage.LearnerStore;
import io.synod.node.learner.PositionStates;
import io.synod.node.problem.ProblemException;
import io.synod.node.problem.ProblemType;
import io.synod.protocol.Bytes;
import jakarta.servlet.http.HttpServletResponse;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * {@code GET /peer/state}: what the log amounts to at the last instance that is delivered here. With it the client library follows the log by
 * itself. The answer has the log's id and the instance, 64 bits each, and then the state.
 */
@RestController
public final class LogStateController {

    private static final long WAIT_MILLIS = 2_000;

    private final DeliveredLog log;
    private final PositionStates states;
    private final Semaphore building = new Semaphore(1);

    public LogStateController(DeliveredLog log, LearnerStore store, Checkpoints checkpoints) {
        this.log = log;
        this.states = new PositionStates(log, store, checkpoints.store());
    }

    @GetMapping("/peer/state")
    void state(HttpServletResponse response) throws IOException, InterruptedException {
        if (log.isSuspect() || !log.logId().isKnown()) {
            throw ProblemException.unavailable(ProblemType.UNAVAILABLE,
                    "this learner delivers no log that can be followed");
        }
        LearnerSnapshot state = build();
        Bytes bytes = state.state();
        response.setContentType(MediaType.APPLICATION_OCTET_STREAM_VALUE);
        response.setContentLengthLong(2L * Long.BYTES + bytes.length());
        DataOutputStream out = new DataOutputStream(response.getOutputStream());
        out.writeLong(state.logId().value());
        out.writeLong(state.instance());
        out.write(bytes.toByteArray());
        out.flush();
    }

    private LearnerSnapshot build() throws IOException, InterruptedException {
        if (!building.tryAcquire(WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
            throw ProblemException.overloaded("others ask for the state too");
        }
        try {
            return states.at(log.last());
        } catch (PositionGoneException e) {
            throw ProblemException.unavailable(ProblemType.UNAVAILABLE,
                    "the state cannot be built now: " + e.getMessage());
        } finally {
            building.release();
        }
    }
}
