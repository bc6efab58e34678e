package io.synod.learner.service;

import io.synod.learner.storage.Checkpoint;
import io.synod.node.learner.CheckpointCalls;
import io.synod.node.problem.ProblemException;
import io.synod.node.problem.ProblemType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.ServletWebRequest;

/** {@code /api/checkpoints} ({@link CheckpointCalls}), with the conditional requests of RFC 9110. */
@RestController
@RequestMapping("/api/checkpoints")
public final class CheckpointController {

    private final CheckpointCalls calls;

    public CheckpointController(CheckpointCalls calls) {
        this.calls = calls;
    }

    /** Stores the whole of a checkpoint: 201 for a new one, 200 where it takes the place of another (RFC 9110, 9.3.4). */
    @PutMapping("/{instance}")
    ResponseEntity<CheckpointCalls.Described> put(@PathVariable("instance") String named,
            @RequestParam(defaultValue = "") String name, HttpServletRequest request) throws IOException {
        long instance = CheckpointCalls.instance(named);
        CheckpointCalls.requireWhole(request.getHeader(HttpHeaders.CONTENT_RANGE));
        String log = request.getHeader(CheckpointCalls.LOG_HEADER);
        CheckpointCalls.Stored stored = calls.put(name, instance, log, replaced -> {
            requirePreconditions(request, replaced);
            return request.getInputStream();
        });
        return ResponseEntity.status(stored.isNew() ? HttpStatus.CREATED : HttpStatus.OK)
                .eTag(CheckpointCalls.tag(stored.checkpoint())).body(CheckpointCalls.Described.of(stored.checkpoint()));
    }

    private static void requirePreconditions(HttpServletRequest request, @Nullable Checkpoint there) {
        boolean fails = there == null
                ? new ServletWebRequest(request).checkNotModified(-1)
                : new ServletWebRequest(request).checkNotModified(CheckpointCalls.tag(there), there.timeMillis());
        if (fails) {
            throw new ProblemException(HttpStatus.PRECONDITION_FAILED.value(), ProblemType.PRECONDITION_FAILED,
                    there == null
                            ? "there is no checkpoint at that instance, and the request asks for one (If-Match)"
                            : "the checkpoint at instance " + there.instance()
                                    + " is not as the request asks; its ETag is " + CheckpointCalls.tag(there));
        }
    }

    @GetMapping
    List<CheckpointCalls.Described> list(@RequestParam(defaultValue = "") String name,
            @RequestParam(defaultValue = "false") boolean all) {
        return calls.list(name, all);
    }

    @GetMapping("/latest")
    void latest(@RequestParam(defaultValue = "") String name, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        write(calls.latest(name), request, response);
    }

    @GetMapping("/{instance}")
    void get(@PathVariable("instance") String named, @RequestParam(defaultValue = "") String name,
            HttpServletRequest request, HttpServletResponse response) throws IOException {
        write(calls.at(name, CheckpointCalls.instance(named)), request, response);
    }

    private void write(Checkpoint checkpoint, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        if (new ServletWebRequest(request, response).checkNotModified(CheckpointCalls.tag(checkpoint),
                checkpoint.timeMillis())) {
            return;
        }
        response.setContentType(MediaType.APPLICATION_OCTET_STREAM_VALUE);
        response.setContentLengthLong(checkpoint.bytes());
        response.setHeader("Synod-Instance", Long.toString(checkpoint.instance()));
        response.setHeader(CheckpointCalls.LOG_HEADER, checkpoint.logId().toString());
        calls.writeTo(checkpoint, response.getOutputStream());
    }
}
