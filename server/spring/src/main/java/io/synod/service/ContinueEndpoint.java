package io.synod.service;

import io.synod.config.Restart;
import io.synod.http.AuditLog;
import io.synod.http.Problems;
import io.synod.node.newlog.NewLog;
import io.synod.node.newlog.NewLogs;
import io.synod.node.problem.ProblemException;
import io.synod.node.problem.ProblemType;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** {@code POST /actuator/continue}: one step into a new log ({@link NewLogs}), for {@code synod recover} and {@code synod restore}. */
@Endpoint(id = "continue")
public final class ContinueEndpoint {

    /** @param level the protocol level that the backup's log has reached where the new log takes over */
    public record Staged(int level) {}

    private final NewLogs logs;
    private final @Nullable Restart restart;

    /** @param restart null where the service cannot start itself again */
    ContinueEndpoint(NewLogs logs, @Nullable Restart restart) {
        this.logs = logs;
        this.restart = restart;
    }

    /**
     * Takes a step. After the last one the service starts again.
     *
     * @param step {@code check}, {@code stage}, {@code halt} or {@code begin}
     * @param learner what the learner begins with: {@code own}, {@code none} or {@code backup}
     * @param bytes the size of the backup that is to come, for the first step
     * @param level the protocol level of the new log. The answer to {@code stage} names the level of the backup
     */
    @WriteOperation
    public WebEndpointResponse<Object> step(String step, String continues, String members, int phase1, int phase2,
            String learner, @Nullable Long bytes, @Nullable Integer level) {
        return Problems.answer(() -> {
            NewLog next;
            NewLogs.LearnerData data;
            try {
                next = NewLog.parse(continues, members, phase1, phase2, level);
                data = NewLogs.LearnerData.valueOf(learner.toUpperCase(Locale.ROOT));
            } catch (IllegalArgumentException e) {
                throw ProblemException.badRequest("the new log cannot be read: " + e.getMessage());
            }
            Staged staged;
            try {
                staged = take(step, next, data, bytes == null ? 0 : bytes);
            } catch (IOException e) {
                throw ProblemException.unavailable(ProblemType.UNAVAILABLE, "the step " + step + " failed: " + e);
            }
            AuditLog.what("step=" + step + " continues=" + next.continuation() + " learner=" + data);
            return staged;
        });
    }

    private @Nullable Staged take(String step, NewLog next, NewLogs.LearnerData data, long bytes)
            throws IOException, InterruptedException {
        if (restart == null) {
            throw ProblemException.conflict(ProblemType.UNAVAILABLE, "this service cannot start itself again");
        }
        switch (step) {
            case "check" -> logs.check(next, bytes);
            case "stage" -> {
                return new Staged(logs.stage(next));
            }
            case "halt" -> logs.halt(next, data);
            case "begin" -> {
                logs.requireHalted(next, data);
                restart.with(() -> logs.begin(next, data));
            }
            default -> throw ProblemException.badRequest("step must be check, stage, halt or begin");
        }
        return null;
    }
}
