package io.synod.cli.transfer;

import io.synod.cli.remote.ClusterAccess;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.LogExtent;
import io.synod.cli.remote.NodeResponse;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.transfer.ImportComparison.Choice;
import io.synod.cli.transfer.ImportInput.Step;
import io.synod.response.ErasureList;
import io.synod.response.LogSummary;
import io.synod.response.RetentionStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Asks the cluster what it has and what it keeps, before, during and after one import. One thread uses it. */
final class ImportChecks {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(10);

    private final List<JsonCalls> answering;
    private final Supplier<HeldValues> held;
    private final ProgressBar bar;
    private final Choice choice;
    private final OptionalLong firstBefore;
    private @Nullable RetentionRoom room;

    /** Warns at once if the retention cannot be checked. */
    ImportChecks(ClusterAccess access, Choice choice, ProgressBar bar) {
        this(access.answeringLearners(),
                () -> HeldValues.at(access.learners(), erasedStreams(access.learner(null))), reportedBytes(access),
                choice, bar);
    }

    ImportChecks(List<JsonCalls> answering, Supplier<HeldValues> held, long reportedBytes, Choice choice,
            ProgressBar bar) {
        this.answering = answering;
        this.held = held;
        this.bar = bar;
        this.choice = choice;
        this.firstBefore = firstRetained(answering);
        this.room = roomAt(answering, reportedBytes, bar);
    }

    boolean isSeparate() {
        return choice.isSeparate();
    }

    /** The list also has the erasures whose values retention has dropped. */
    private static Set<String> erasedStreams(JsonCalls learner) {
        Set<String> streams = new HashSet<>();
        String query = "after=0";
        while (true) {
            JsonCalls.Response response = learner.ask("/api/erasures?" + query, null, ANSWER_MAX);
            if (!response.isOk()) {
                throw new CommandFailure(ExitStatus.FAILED,
                        learner.name() + " does not list the erasures: " + response.problem());
            }
            ErasureList page = response.as(ErasureList.class);
            page.erasures().forEach(erasure -> streams.add(erasure.stream()));
            if (!page.more()) {
                return streams;
            }
            query = "after=" + page.next() + "&log=" + page.logId();
        }
    }

    private static long reportedBytes(ClusterAccess access) {
        ClusterAccess.Direct direct = access.direct();
        long bytes = 0;
        for (NodeResponse learner : direct == null ? List.<NodeResponse>of() : direct.roster().learners()) {
            LogSummary log = learner.hasView() ? learner.view().descriptor().log() : null;
            bytes = Math.max(bytes, log == null ? 0 : Objects.requireNonNullElse(log.retainedBytes(), 0L));
        }
        return bytes;
    }

    private static @Nullable RetentionRoom roomAt(List<JsonCalls> all, long reportedBytes, ProgressBar bar) {
        String problem = "";
        for (JsonCalls learner : all) {
            try {
                JsonCalls.Response response = learner.get("/api/retention", ANSWER_MAX);
                if (response.isOk()) {
                    RetentionStatus status = response.as(RetentionStatus.class);
                    return new RetentionRoom(status, Math.max(reportedBytes, status.retainedBytes()));
                }
                problem = response.problem();
            } catch (IOException e) {
                problem = CommandFailure.text(e);
            }
        }
        bar.line("synod: it is not checked whether the log's retention keeps this import: " + problem);
        return null;
    }

    /** Returns the first instance that any learner has; empty if none tells. */
    private static OptionalLong firstRetained(List<JsonCalls> all) {
        return all.stream().flatMapToLong(learner -> {
            try {
                return LongStream.of(LogExtent.at(learner).firstInstance());
            } catch (CommandFailure _) {
                return LongStream.empty();
            }
        }).min();
    }

    /**
     * Compares a whole input with the log and with the import's progress.
     *
     * @throws CommandFailure if the input is not the one that was imported so far
     */
    ImportComparison compare(ImportInput input, Importer importer) throws IOException, InterruptedException {
        room = room == null ? null : room.emptied();
        int recorded = importer.stored();
        ImportComparison comparison = new ImportComparison(held.get(), recorded, !importer.isNamed(), choice);
        for (Step step = input.next(); step != null; step = input.next()) {
            importer.requireSameInput(step);
            comparison.judge(step, input.linesOfStep());
            if (room != null && step.after().values() > recorded) {
                room.add(comparison.remainderOf(step));
            }
            bar.show("measuring", input.values(), ProgressBar.UNKNOWN);
        }
        importer.requireWholeInput(input.values());
        return comparison;
    }

    /** @throws CommandFailure if retention has no room for what the compared input would add */
    void requireRoom() {
        String refusal = room == null ? null : room.refusal();
        if (refusal != null) {
            throw new CommandFailure(ExitStatus.REFUSED, refusal + "\nnothing was written");
        }
    }

    /**
     * Returns the summary of the finished import.
     *
     * @param firstWritten the instance of this run's first append
     * @throws CommandFailure if retention has dropped values of the input, or may have
     */
    String summary(ImportComparison comparison, long firstWritten) {
        OptionalLong first = firstRetained(answering);
        if (first.orElse(0) > Math.min(firstWritten, comparison.firstInstance())) {
            throw new CommandFailure(ExitStatus.GONE, "all values were written, but meanwhile retention has dropped"
                    + " the log before instance " + first.orElse(0) + ". The same command counts what is left of the"
                    + " input, and 'synod retention' shows the limits");
        }
        String summary = comparison.summary();
        if (first.isEmpty()) {
            summary += "\nsynod: no learner has said whether retention dropped values during the import";
        } else if (first.orElse(0) > firstBefore.orElse(Long.MAX_VALUE)) {
            summary += "\nsynod: during the import, retention has dropped the log before instance " + first.orElse(0);
        }
        String limits = room == null ? "" : room.finiteLimits();
        return limits.isEmpty() ? summary : summary + "\nretention will drop the oldest values beyond " + limits;
    }
}
