package io.synod.learner.service;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.synod.learner.LearnerSnapshot;
import io.synod.learner.log.DeliveredLog;
import io.synod.learner.log.PositionGoneException;
import io.synod.learner.storage.Checkpoint;
import io.synod.learner.storage.CheckpointRefusedException;
import io.synod.learner.storage.CheckpointStore;
import io.synod.learner.storage.Checkpoints;
import io.synod.learner.storage.LearnerStore;
import io.synod.node.learner.PositionStates;
import io.synod.node.problem.ProblemException;
import io.synod.node.problem.ProblemType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Semaphore;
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

/**
 * {@code /api/checkpoints}: an application stores what it has made of the log up to an instance, and begins there again later,
 * with the log after it. The learner stores its own state at that instance beside it. Several applications tell their checkpoints apart by
 * {@code name}.
 */
@RestController
@RequestMapping("/api/checkpoints")
public final class CheckpointController {

    /**
     * A checkpoint as it is told.
     *
     * @param name tells apart those of several applications; null for one without
     * @param instance the last instance that it includes
     * @param logId names the log
     * @param time when it was stored
     * @param bytes how many bytes it has
     */
    record Described(@JsonInclude(Include.NON_NULL) @Nullable String name, long instance, String logId, String time,
            long bytes) {
        static Described of(Checkpoint checkpoint) {
            return new Described(checkpoint.name().isEmpty() ? null : checkpoint.name(), checkpoint.instance(),
                    checkpoint.logId().toString(),
                    Instant.ofEpochMilli(checkpoint.timeMillis()).toString(), checkpoint.bytes());
        }
    }

    private final DeliveredLog log;
    private final @Nullable CheckpointStore checkpoints;
    private final LearnerStore store;
    private final Semaphore writing = new Semaphore(1);

    public CheckpointController(DeliveredLog log, LearnerStore store, Checkpoints checkpoints) {
        this.log = log;
        this.checkpoints = checkpoints.store();
        this.store = store;
    }

    /** Stores the whole of a checkpoint: 201 for a new one, 200 where it takes the place of another (RFC 9110, 9.3.4). */
    @PutMapping("/{instance}")
    ResponseEntity<Described> put(@PathVariable("instance") String named, @RequestParam(defaultValue = "") String name,
            HttpServletRequest request) throws IOException {
        long instance = instance(named);
        requireName(name);
        CheckpointStore target = store();
        if (request.getHeader(HttpHeaders.CONTENT_RANGE) != null) {
            throw ProblemException
                    .badRequest("a part of a checkpoint cannot be stored (Content-Range): send the whole of it");
        }
        if (!writing.tryAcquire()) {
            throw ProblemException.overloaded("another checkpoint is being stored");
        }
        try {
            target.requireKept(name, instance);
            LearnerSnapshot state = state(target, instance);
            Checkpoint replaced = target.at(name, instance);
            requirePreconditions(request, replaced);
            Checkpoint stored = target.put(name, state, request.getInputStream());
            return ResponseEntity.status(replaced == null ? HttpStatus.CREATED : HttpStatus.OK)
                    .eTag(tag(stored)).body(Described.of(stored));
        } catch (CheckpointRefusedException e) {
            String why = String.valueOf(e.getMessage());
            throw switch (e.reason()) {
                case OUTDATED -> ProblemException.conflict(ProblemType.OUTDATED, why);
                case NO_ROOM -> new ProblemException(HttpStatus.INSUFFICIENT_STORAGE.value(), ProblemType.NO_ROOM, why);
            };
        } finally {
            writing.release();
        }
    }

    private static void requirePreconditions(HttpServletRequest request, @Nullable Checkpoint there) {
        boolean fails = there == null
                ? new ServletWebRequest(request).checkNotModified(-1)
                : new ServletWebRequest(request).checkNotModified(tag(there), there.timeMillis());
        if (fails) {
            throw new ProblemException(HttpStatus.PRECONDITION_FAILED.value(), ProblemType.PRECONDITION_FAILED,
                    there == null
                            ? "there is no checkpoint at that instance, and the request asks for one (If-Match)"
                            : "the checkpoint at instance " + there.instance()
                                    + " is not as the request asks; its ETag is "
                                    + tag(there));
        }
    }

    /** Another one for each time that a checkpoint is stored. */
    private static String tag(Checkpoint checkpoint) {
        return "\"" + checkpoint.logId() + "-" + checkpoint.timeMillis() + "\"";
    }

    private static long instance(String named) {
        try {
            long instance = Long.parseLong(named);
            if (instance >= 1) {
                return instance;
            }
        } catch (NumberFormatException e) {
            // Refused below, like one that is none.
        }
        throw ProblemException.badRequest("instance is '" + named + "'; must be a whole number from 1");
    }

    private static void requireName(String name) {
        if (!Checkpoint.isName(name)) {
            throw ProblemException.badRequest(
                    "name is '" + name + "'; must have at most " + Checkpoint.NAME_BYTES_MAX + " bytes in UTF-8");
        }
    }

    private LearnerSnapshot state(CheckpointStore target, long instance) throws IOException {
        if (instance > log.last()) {
            throw ProblemException.conflict(ProblemType.NOT_DELIVERED,
                    "instance " + instance + " is not delivered here yet; the last is " + log.last());
        }
        try {
            return new PositionStates(log, store, target).at(instance);
        } catch (PositionGoneException e) {
            throw ProblemException.gone(
                    "what the log amounts to at instance " + instance + " cannot be built any more: " + e.getMessage());
        }
    }

    /**
     * Lists checkpoints, the oldest first.
     *
     * @param name those of this name, by default those without one
     * @param all whether those of all names are listed
     */
    @GetMapping
    List<Described> list(@RequestParam(defaultValue = "") String name,
            @RequestParam(defaultValue = "false") boolean all) {
        requireName(name);
        if (checkpoints == null) {
            return List.of();
        }
        return (all ? checkpoints.all() : checkpoints.all(name)).stream().map(Described::of).toList();
    }

    @GetMapping("/latest")
    void latest(@RequestParam(defaultValue = "") String name, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        requireName(name);
        write(store().newest(name), "there is no checkpoint" + ofName(name), request, response);
    }

    @GetMapping("/{instance}")
    void get(@PathVariable("instance") String named, @RequestParam(defaultValue = "") String name,
            HttpServletRequest request, HttpServletResponse response) throws IOException {
        long instance = instance(named);
        requireName(name);
        write(store().at(name, instance), "there is no checkpoint" + ofName(name) + " at instance " + instance, request,
                response);
    }

    private static String ofName(String name) {
        return name.isEmpty() ? "" : " named '" + name + "'";
    }

    private void write(@Nullable Checkpoint checkpoint, String otherwise, HttpServletRequest request,
            HttpServletResponse response) throws IOException {
        if (checkpoint == null) {
            throw ProblemException.notFound(ProblemType.NO_CHECKPOINT, otherwise);
        }
        if (new ServletWebRequest(request, response).checkNotModified(tag(checkpoint), checkpoint.timeMillis())) {
            return;
        }
        response.setContentType(MediaType.APPLICATION_OCTET_STREAM_VALUE);
        response.setContentLengthLong(checkpoint.bytes());
        response.setHeader("Synod-Instance", Long.toString(checkpoint.instance()));
        response.setHeader("Synod-Log", checkpoint.logId().toString());
        store().writeTo(checkpoint, response.getOutputStream());
    }

    private CheckpointStore store() {
        if (checkpoints == null) {
            throw ProblemException.conflict(ProblemType.NO_STORE,
                    "this learner keeps nothing on disk (paxos.learner.storage=memory)");
        }
        return checkpoints;
    }
}
