package io.synod.boot;

import io.synod.boot.config.Restart;
import io.synod.node.api.OperatorApi;
import io.synod.node.http.Exchange;
import io.synod.node.http.Request;
import io.synod.node.newlog.NewLog;
import io.synod.node.newlog.NewLogs;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import io.synod.response.StagedLevel;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Takes a service into a new log ({@link NewLogs}), for {@code synod recover} and {@code synod restore}.
 *
 * @param restart null where the service cannot start itself again
 */
record NewLogHandlers(NewLogs logs, @Nullable Restart restart) {

    /** Answers {@link OperatorApi#CONTINUE}. After the last step the service starts again. */
    void step(Request request) throws IOException, InterruptedException {
        String step = request.text("step");
        long bytes = request.number("bytes");
        NewLog next;
        NewLogs.LearnerData data;
        try {
            next = NewLog.parse(request.text("continues"), request.text("members"),
                    Objects.requireNonNullElse(request.integer("phase1"), 0),
                    Objects.requireNonNullElse(request.integer("phase2"), 0), request.integer("level"));
            data = NewLogs.LearnerData.valueOf(request.text("learner").toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest("the new log cannot be read: " + e.getMessage());
        }
        if (restart == null) {
            throw ProblemException.conflict(ProblemType.UNAVAILABLE, "this service cannot start itself again");
        }
        StagedLevel staged;
        try {
            staged = take(step, next, data, bytes);
        } catch (IOException e) {
            throw ProblemException.unavailable("the step " + step + " failed: " + e);
        }
        request.audit("step=" + step + " continues=" + next.continuation() + " learner=" + data);
        if (step.equals("begin")) {
            // The restart closes the connection, so the answer must leave first. A caller that got no answer would
            // give up, and leave the other members halted.
            try {
                request.exchange().begin(HttpURLConnection.HTTP_NO_CONTENT, 0).flush();
            } finally {
                restart.with(() -> logs.begin(next, data));
            }
        } else if (staged == null) {
            request.empty(HttpURLConnection.HTTP_NO_CONTENT);
        } else {
            request.json(staged);
        }
    }

    private @Nullable StagedLevel take(String step, NewLog next, NewLogs.LearnerData data, long bytes)
            throws IOException, InterruptedException {
        switch (step) {
            case "check" -> logs.check(next, bytes);
            case "stage" -> {
                return logs.carryErasures(next, logs.stage(next));
            }
            case "halt" -> logs.halt(next, data);
            case "begin" -> logs.requireHalted(next, data);
            default -> throw ProblemException.badRequest("step must be check, stage, halt or begin");
        }
        return null;
    }

    /** Answers {@link OperatorApi#RESTORE}. */
    void put(Request request) throws IOException {
        long bytes = request.exchange().requestBytes();
        if (bytes == Exchange.UNKNOWN_LENGTH) {
            throw ProblemException.badRequest("a file of a backup must come with its Content-Length");
        }
        try {
            logs.put(request.text("file"), bytes, request.text("sha256"), request.body());
        } catch (IOException e) {
            throw ProblemException.unavailable("the file was not stored: " + e);
        }
        request.empty(HttpURLConnection.HTTP_NO_CONTENT);
    }
}
