package io.synod.learner.service;

import io.synod.learner.ReadPoint;
import io.synod.node.learner.ReadPoints;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * {@code GET /api/position}: the linearizable read point. It answers when this learner has delivered all that was delivered
 * anywhere, or acknowledged, before the request came.
 */
@RestController
final class PositionController {

    /** As long as a client-service waits for an outcome, by default. */
    private static final long WAIT_MILLIS_DEFAULT = 10_000;
    private static final long WAIT_MILLIS_MAX = 60_000;

    /**
     * Up to where the log is delivered here.
     *
     * @param log names the log
     * @param instance the last instance delivered; 0 if the log is empty
     */
    record ReadPosition(String log, long instance) {}

    private final ReadPoints points;

    PositionController(ReadPoints points) {
        this.points = points;
    }

    @GetMapping("/api/position")
    ReadPosition position(HttpServletRequest request) throws InterruptedException {
        long waitMillis = new ReadParameters(request.getParameterMap(), "wait")
                .number("wait", WAIT_MILLIS_DEFAULT, 1, WAIT_MILLIS_MAX);
        ReadPoint point = points.await(waitMillis);
        return new ReadPosition(point.logId().toString(), point.instance());
    }
}
