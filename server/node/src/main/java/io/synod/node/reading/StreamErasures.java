package io.synod.node.reading;

import io.synod.learner.output.ErasureOutcome;
import io.synod.learner.view.ErasureProgress;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.index.NameRange;
import io.synod.node.learner.index.StreamList;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.StreamLimits;
import io.synod.response.JsonDoc;
import io.synod.response.ProblemType;
import io.synod.runtime.loop.LoopUnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Erases streams, and says how far erasures have come, for HTTP and for an embedded member's own library. A refused
 * call throws {@link ProblemException}. Thread-safe.
 */
public record StreamErasures(LearnerPart learner) {

    /** This outlasts several elections. */
    private static final Duration DECISION_WAIT = Duration.ofSeconds(10);
    private static final Duration INDEX_WAIT = Duration.ofSeconds(2);

    private static final String COMPLETE = "Whether every acceptor and learner has removed the values from its files";
    private static final String MISSING = "The members that have not confirmed that here, such as acceptor 2";

    /** How far all erasures up to an instance have come. */
    @JsonDoc(name = "Erasure")
    public record Progress(
            @JsonDoc("The response is about all erasures up to this instance") long instance,
            String logId,
            @JsonDoc(COMPLETE) boolean complete,
            @JsonDoc(MISSING) List<String> missing) {}

    /** An erasure that this learner has delivered. */
    @JsonDoc(name = "NewErasure")
    public record Made(
            @JsonDoc("The instance in which the erasure was decided") long instance,
            String logId,
            @JsonDoc(COMPLETE) boolean complete,
            @JsonDoc(MISSING) List<String> missing,
            @JsonDoc("False if this learner retains no value of the stream, as after a typing error; the erasure is"
                    + " made all the same. Null if that was not known in time") @Nullable Boolean found) {}

    /**
     * Erases the values of a stream, and returns when this learner has delivered the erasure.
     *
     * @param upTo the position of the last value to erase, such as {@code 52:0}; null for all values that were
     *     delivered anywhere before this call
     * @param logId names the log that the caller means; null for this one
     * @param audit is told what is asked for, as soon as that is understood
     */
    public Made erase(String stream, @Nullable String upTo, @Nullable String logId, Consumer<String> audit)
            throws InterruptedException {
        Bytes name = nameOf(stream);
        LogPosition after = upTo == null ? null : after(upTo);
        requireLogId("logId", logId);
        audit.accept("stream='" + stream + "'" + (upTo == null ? "" : " upTo=" + upTo));

        new StreamChecks(learner).awaitPresent();
        LogPosition end = LogPosition.atStartOf(learner.log().last() + 1);
        LogPosition before = after == null ? end : after;
        ReadProblems.requireSameLog(learner.log(), logId, before);
        if (end.isBefore(before)) {
            throw ProblemException.badRequest("upTo is " + upTo + ", but the log ends with instance "
                    + (end.instance() - 1) + "; use the position that the list of streams or a read gave");
        }
        learner.calls().erasures().requireDurableLearner(learner.log().logId(), end.instance() - 1);
        long instance = decide(new LogEntry.Erasure(name, before));
        Boolean found = retains(name);
        ErasureProgress progress = ask(() -> learner.calls().erasures().progress(instance));
        return new Made(instance, learner.log().logId().toString(), progress.complete(), progress.missing(), found);
    }

    static void requireLogId(String parameter, @Nullable String logId) {
        if (logId != null && !logId.matches("[0-9a-f]{16}")) {
            throw ReadParameters.wrong(parameter, logId, "the id of a log: 16 hexadecimal digits");
        }
    }

    static Bytes nameOf(String stream) {
        return ReadParameters.checked("stream must name one stream: ", () -> StreamLimits.stream(stream));
    }

    /** An instance alone is refused: it stands for its first value, and a caller would expect all to be erased. */
    static LogPosition after(String upTo) {
        LogPosition last = LogPosition.parse(upTo);
        if (last == null || !upTo.contains(":") || last.index() == Integer.MAX_VALUE) {
            throw ReadParameters.wrong("upTo", upTo,
                    "the position of a value: an instance from 1, a colon and an index, such as 42:7");
        }
        return new LogPosition(last.instance(), last.index() + 1);
    }

    /** Returns the instance in which this learner has delivered the erasure. */
    private long decide(LogEntry.Erasure erasure) throws InterruptedException {
        ErasureOutcome outcome;
        try {
            outcome = learner.calls().erasures().erase(erasure, DECISION_WAIT);
        } catch (LoopUnavailableException e) {
            throw ProblemException.unavailable(e);
        }
        return switch (outcome.kind()) {
            case DELIVERED -> outcome.instance();
            case NOT_UPGRADED -> throw ProblemException.notRaised("erasures");
            case OVERLOADED -> throw ProblemException
                    .overloaded("too many erasures wait at this learner. Nothing is erased; try again later.");
            case UNKNOWN ->
                    throw ProblemException.unknown("this learner has not delivered the erasure: " + whyUndelivered()
                            + ". It may be decided, or may yet be; repeating the call with the same upTo is harmless.");
        };
    }

    private String whyUndelivered() {
        String known = learner.log().availability().halted();
        return known != null ? known : "no leader had it decided within " + DECISION_WAIT.toSeconds() + " s";
    }

    /** A name comes before all other names that begin with it, so the first stream of the list tells. */
    private @Nullable Boolean retains(Bytes name) throws InterruptedException {
        try {
            StreamList list = learner.index().list(new NameRange(name, Bytes.EMPTY), 1, INDEX_WAIT);
            return list == null ? null : list.streams().stream().anyMatch(stream -> stream.name().equals(name));
        } catch (RecordDamagedException e) {
            return null;
        }
    }

    /** Returns how far all erasures up to an instance have come. The instance need not be delivered here yet. */
    public Progress progress(long instance) {
        if (instance < 0) {
            throw ReadParameters.wrong("instance", Long.toString(instance), "0 or more");
        }
        return describe(() -> learner.calls().erasures().progress(instance));
    }

    /** Returns how far the last erasure that this learner has delivered has come; instance 0 if there is none. */
    public Progress latest() {
        return describe(learner.calls().erasures()::latest);
    }

    /** A learner that has stopped or is no member asks nobody, so a caller would wait for it in vain. */
    private Progress describe(Supplier<ErasureProgress> question) {
        String stopped = learner.log().availability().stopped();
        if (stopped != null) {
            throw ProblemException.unavailable(ProblemType.STOPPED, "this learner delivers no more: " + stopped);
        }
        ErasureProgress progress = ask(question);
        return new Progress(progress.instance(), learner.log().logId().toString(), progress.complete(),
                progress.missing());
    }

    private static ErasureProgress ask(Supplier<ErasureProgress> question) {
        try {
            return question.get();
        } catch (LoopUnavailableException e) {
            throw ProblemException.unavailable(e);
        }
    }
}
