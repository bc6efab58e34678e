package io.synod.cli.recovery;

import io.synod.cli.remote.JsonCalls;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Progress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Has the remaining learners read their stores before a recovery restarts them. A running learner has the log's state
 * in its memory, and takes a snapshot when it finds a hole. After a restart it could not get past that hole.
 */
final class SurvivorCheck {

    private static final Duration CHECK_MAX = Duration.ofHours(6);
    /** A recovery needs no call for backups, so a learner may hide that call, or deny it to this token. */
    private static final List<Integer> NOT_OFFERED = List.of(401, 403, 404);

    private SurvivorCheck() {}

    /** @throws CommandFailure if a learner does not finish its check */
    static void run(List<JsonCalls> learners, Progress progress) {
        try (var _ = progress.during(() -> "the learners check their stores");
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<Optional<String>>> checks = learners.stream()
                    .map(learner -> CompletableFuture.supplyAsync(() -> failureOf(learner, progress), threads))
                    .toList();
            List<String> failures = checks.stream().flatMap(check -> check.join().stream()).toList();
            if (!failures.isEmpty()) {
                throw new CommandFailure(ExitStatus.FAILED, "nothing was done: " + String.join("; ", failures)
                        + ". Run this command again, or give a learner up with --lost-learners");
            }
        }
    }

    private static Optional<String> failureOf(JsonCalls learner, Progress progress) {
        try {
            JsonCalls.Response response = learner.post("/actuator/backup", "{\"check\":true}", CHECK_MAX);
            if (NOT_OFFERED.contains(response.status())) {
                progress.line("warning: " + learner.name() + " has not checked its store: " + response.problem());
                return Optional.empty();
            }
            return response.isOk() ? Optional.empty() : Optional.of(learner.name() + ": " + response.problem());
        } catch (IOException e) {
            return Optional.of(learner.name() + " does not answer: " + CommandFailure.text(e));
        }
    }
}
