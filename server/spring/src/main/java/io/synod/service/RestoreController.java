package io.synod.service;

import io.synod.node.newlog.NewLogs;
import io.synod.node.problem.ProblemException;
import io.synod.node.problem.ProblemType;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** {@code PUT /actuator/restore}: takes one file of a backup ({@link NewLogs#put}). An actuator's endpoint would take only JSON. */
@RestController
final class RestoreController {

    private final NewLogs logs;

    RestoreController(NewLogs logs) {
        this.logs = logs;
    }

    @PutMapping("/actuator/restore")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void put(@RequestParam String file, @RequestParam String sha256, HttpServletRequest request) {
        if (request.getContentLengthLong() < 0) {
            throw ProblemException.badRequest("a file of a backup must come with its Content-Length");
        }
        try {
            logs.put(file, request.getContentLengthLong(), sha256, request.getInputStream());
        } catch (IOException e) {
            throw ProblemException.unavailable(ProblemType.UNAVAILABLE, "the file was not stored: " + e);
        }
    }
}
