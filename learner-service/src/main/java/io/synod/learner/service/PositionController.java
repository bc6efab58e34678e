package io.synod.learner.service;

import io.synod.node.learner.ReadPoints;
import io.synod.node.reading.ReadPosition;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * {@code GET /api/position}: the linearizable read point. It answers when this learner has delivered all that was delivered
 * anywhere, or acknowledged, before the request came.
 */
@RestController
final class PositionController {

    private final ReadPoints points;

    PositionController(ReadPoints points) {
        this.points = points;
    }

    @GetMapping("/api/position")
    ReadPosition position(HttpServletRequest request) throws InterruptedException {
        return ReadPosition.await(points, request.getParameterMap());
    }
}
