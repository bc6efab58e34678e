package io.synod.torture.application;

import io.synod.Aggregate;
import io.synod.Append;
import io.synod.Log;
import io.synod.model.Write;
import io.synod.torture.application.StreamCalls.Decision;
import java.util.ArrayList;
import java.util.List;

/** Runs the commands of one connection. Thread-safe. */
final class LocalAggregate implements CommandCalls {

    private static final class Declined extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final Aggregate<List<String>, String> aggregate;

    LocalAggregate(Log<String> log) {
        aggregate = log.aggregate(new ArrayList<>(), (ids, text) -> {
            ids.add(Payload.idOf(text));
            return ids;
        });
    }

    @Override
    public Ended command(String stream, Decision decision, Write write) {
        List<List<String>> states = new ArrayList<>();
        Decision shown;
        Outcome outcome = null;
        try {
            outcome = aggregate.update(stream, state -> {
                states.add(List.copyOf(state));
                // A function may change its argument.
                state.clear();
                return switch (decision) {
                    case APPEND -> LocalApplication.appendOf(write);
                    case NOTHING -> Append.<String>empty();
                    case THROW -> throw new Declined();
                };
            }).map(LocalApplication::acknowledgedAt).orElse(null);
            shown = outcome == null ? Decision.NOTHING : Decision.APPEND;
        } catch (Declined _) {
            shown = Decision.THROW;
        } catch (RuntimeException e) {
            return new Ended(states, LibraryFailures.ofUpdate(e));
        }
        return new Ended(states, shown == decision ? outcome : Outcome.failed(Outcome.Kind.WRONG,
                "a command has ended as after the decision " + shown + ", and its decision was " + decision));
    }
}
