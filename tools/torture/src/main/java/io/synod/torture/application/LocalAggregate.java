package io.synod.torture.application;

import io.synod.Aggregate;
import io.synod.Append;
import io.synod.Log;
import io.synod.RefusedException;
import io.synod.RepeatedCommandException;
import io.synod.model.Write;
import io.synod.torture.application.StreamCalls.Decision;
import java.util.ArrayList;
import java.util.List;

/** Runs the commands of one connection. Thread-safe. */
final class LocalAggregate implements CommandCalls, RequestCalls {

    private static final class Declined extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final Aggregate<List<String>, String> aggregate;
    private final Aggregate<List<String>, String> inPlace;

    LocalAggregate(Log<String> log) {
        // The checker knows which events are erased, so a command may decide on those that are left.
        aggregate = log.<List<String>>aggregate(new ArrayList<>(), (ids, text) -> {
            ids.add(Payload.idOf(text));
            return ids;
        }, ArrayList::new).ifErasedFrom(ArrayList::new);
        inPlace = log.<List<String>>aggregateFrom(ArrayList::new, (ids, event) -> {
            ids.add(Payload.idOf(event.value()));
            return ids;
        }).ifErasedFrom(ArrayList::new);
    }

    private static Append<String> appendOf(Decision decision, Write write) {
        return switch (decision) {
            case APPEND -> LocalApplication.appendOf(write);
            case NOTHING -> Append.empty();
            case THROW -> throw new Declined();
        };
    }

    @Override
    public Told request(String stream, Decision decision, Write write) throws CallFailure {
        List<List<String>> states = new ArrayList<>();
        Write keyless = new Write(write.values(), List.of(), null, null);
        try {
            return new Told(inPlace.decide(stream, write.key(), state -> {
                states.add(List.copyOf(state));
                return io.synod.Decision.of(states.getLast(), appendOf(decision, keyless));
            }), null);
        } catch (Declined _) {
            return new Told(states.getLast(), null);
        } catch (RepeatedCommandException e) {
            return new Told(null, e.position().map(at -> LocalApplication.acknowledgedAt(at).place()).orElse(null));
        } catch (RuntimeException e) {
            // A first call whose outcome was unknown may still hold the key.
            throw e instanceof RefusedException why && why.reason() == RefusedException.Reason.KEY_OF_ANOTHER_VALUE
                    ? new CallFailure(Outcome.Kind.REFUSED, e.toString())
                    : LibraryFailures.of(e);
        }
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
                return appendOf(decision, write);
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
