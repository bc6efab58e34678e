package io.synod.cli.repair;

import io.synod.backup.BackupLayout;
import io.synod.backup.FileSum;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OnSignal;
import io.synod.cli.shared.Progress;
import io.synod.protocol.InstanceRanges;
import io.synod.response.RepairStep;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Takes one learner through the steps of a repair, and has it delete the files that it was sent. */
final class LearnerRepair {

    private static final String PATH = "/actuator/repair";
    private static final Duration END_MAX = Duration.ofSeconds(20);
    /** A step may be spent on finding the holes of the copy. */
    private static final int IDLE_STEPS_MAX = 6;

    private final JsonCalls learner;
    private final SourceStore source;
    private final Progress progress;
    private final String name = UUID.randomUUID().toString();
    private volatile boolean hasSent;
    private volatile InstanceRanges gained = InstanceRanges.NONE;

    LearnerRepair(JsonCalls learner, SourceStore source, Progress progress) {
        this.learner = learner;
        this.source = source;
        this.progress = progress;
    }

    /** Returns what the learner has taken, also after a failure. */
    InstanceRanges gained() {
        return gained;
    }

    /** Runs the repair, and returns what the copy has of the log. */
    InstanceRanges run() {
        try (var _ = OnSignal.undo(this::end)) {
            if (post(step("begin").put("store", source.path().toString()).put("bytes", source.listing().bytes())
                    .put("fingerprint", source.listing().fingerprint()), RepairedCluster.ANSWER_MAX).needsFiles()) {
                send();
            }
            return fill();
        } catch (IOException e) {
            throw learner.unreachable(e);
        } finally {
            end();
        }
    }

    private void send() throws IOException {
        hasSent = true;
        AtomicLong sent = new AtomicLong();
        try (var _ = progress.during("sending the copy to " + learner, sent, source.listing().bytes())) {
            for (String file : source.listing().files()) {
                Path path = source.path().resolve(file);
                FileSum sum = sumOf(path);
                String query = "?repair=" + name + "&bytes=" + sum.bytes() + "&sha256=" + sum.sha256() + "&file="
                        + URLEncoder.encode(BackupLayout.STORE + "/" + file, StandardCharsets.UTF_8);
                var _ = RepairedCluster.require(learner,
                        learner.upload(PATH + "/file" + query, path, RepairedCluster.ANSWER_MAX));
                sent.addAndGet(sum.bytes());
            }
        }
    }

    private static FileSum sumOf(Path file) {
        try {
            return FileSum.of(file);
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, file + " cannot be read: " + e, e);
        }
    }

    private InstanceRanges fill() throws IOException {
        InstanceRanges all = InstanceRanges.NONE;
        try (var _ = progress.during(() -> learner + " has taken " + gained.count() + " instances")) {
            int idleSteps = 0;
            while (idleSteps < IDLE_STEPS_MAX) {
                RepairStep filled = post(step("fill"), RepairedCluster.ANSWER_MAX);
                all = all.union(InstanceRanges.parse(filled.gained()));
                gained = all;
                if (!filled.hasMore()) {
                    return InstanceRanges.parse(filled.offered());
                }
                idleSteps = filled.gained().isEmpty() ? idleSteps + 1 : 0;
            }
        }
        throw new CommandFailure(ExitStatus.FAILED,
                learner + " makes no progress with this copy, which may be damaged");
    }

    private void end() {
        try {
            var _ = post(step("end"), END_MAX);
        } catch (IOException | CommandFailure e) {
            if (hasSent) {
                progress.line(learner + " has not confirmed that the sent files are deleted (" + e.getMessage()
                        + "). It deletes its folder 'repairing' within a minute, or at its next start");
            }
        }
    }

    private ObjectNode step(String step) {
        return JsonNodeFactory.instance.objectNode().put("step", step).put("repair", name);
    }

    private RepairStep post(ObjectNode step, Duration wait) throws IOException {
        return RepairedCluster.require(learner, learner.post(PATH, step.toString(), wait)).as(RepairStep.class);
    }
}
