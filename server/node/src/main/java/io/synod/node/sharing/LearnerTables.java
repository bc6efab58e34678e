package io.synod.node.sharing;

import io.synod.learner.session.StreamTable;
import io.synod.learner.state.LogState;
import io.synod.learner.state.ObjectHistory;
import io.synod.logging.Logger;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.call.LogSummaries;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.StreamLimits;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** The tables as the node's own learner has them. Thread-safe. */
public record LearnerTables(LearnerPart learner) implements LogTables {

    private static final Logger log = Logger.of(LearnerTables.class);

    /** Reports take the counts from the learner's summary, since they must not wait for a loop that is stuck. */
    void setLimits(Sharing sharing) {
        sharing.pool(Resource.CONSUMERS).setLimit(StreamLimits.CONSUMERS_MAX,
                () -> count(recent -> recent.consumers().size()));
        sharing.pool(Resource.PARKED_VALUES).setLimit(StreamLimits.PARKED_MAX, () -> count(recent -> recent.consumers()
                .stream().mapToInt(one -> Objects.requireNonNullElse(one.parked(), 0)).sum()));
        sharing.pool(Resource.OBJECTS).setLimit(LogState.OBJECTS_MAX, () -> count(LogSummaries.Recent::objectCount));
    }

    private int count(ToIntFunction<LogSummaries.Recent> counter) {
        LogSummaries.Recent recent = learner.calls().summaries().recent();
        return recent == null ? 0 : counter.applyAsInt(recent);
    }

    @Override
    public List<String> consumerNames() {
        return ask(List.of(), state -> {
            StreamTable streams = state.sessions().streams();
            return streams == null ? List.of() : streams.consumerNames();
        });
    }

    @Override
    public boolean hasConsumers(List<String> names) {
        return ask(false, state -> names.stream().allMatch(name -> state.consumer(name).exists()));
    }

    @Override
    public Map<String, Integer> parkedBeside(String consumer, LogPosition value) {
        return ask(Map.of(), state -> {
            StreamTable streams = state.sessions().streams();
            return streams == null || state.consumer(consumer).hasParked(value) ? Map.of()
                    : streams.ownerships().parkedCounts();
        });
    }

    @Override
    public OptionalInt objectsBeside(String object) {
        return ask(OptionalInt.empty(), state -> {
            ObjectHistory history = state.historyOf(object, LogId.UNKNOWN);
            return history == null || history.createdAt() != 0 ? OptionalInt.empty()
                    : OptionalInt.of(state.objectCount());
        });
    }

    private <T> T ask(T otherwise, Function<LogState, T> question) {
        try {
            return learner.calls().consumers().ask(question);
        } catch (ProblemException e) {
            // The node's health reports a loop that does not answer.
            log.debug("A token's quota is not checked: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return otherwise;
    }
}
