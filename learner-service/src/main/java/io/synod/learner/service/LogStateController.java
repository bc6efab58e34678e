package io.synod.learner.service;

import io.synod.node.learner.LogStates;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** {@code GET /peer/state} ({@link LogStates}). */
@RestController
public final class LogStateController {

    private final LogStates states;

    public LogStateController(LogStates states) {
        this.states = states;
    }

    @GetMapping("/peer/state")
    void state(HttpServletResponse response) throws IOException, InterruptedException {
        byte[] state = states.newest();
        response.setContentType(MediaType.APPLICATION_OCTET_STREAM_VALUE);
        response.setContentLength(state.length);
        response.getOutputStream().write(state);
    }
}
