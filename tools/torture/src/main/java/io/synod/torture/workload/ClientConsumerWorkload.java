package io.synod.torture.workload;

import io.synod.model.ClaimCall;
import io.synod.model.Selection;
import io.synod.model.Write;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Outcome;
import io.synod.torture.client.Call;
import io.synod.torture.client.Connection;
import io.synod.torture.workload.user.Tally;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.Workload;
import io.synod.torture.workload.user.Writes;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;

/** Lets a client for TypeScript or Python contend with the others for one consumer, and hand it over after a while. */
final class ClientConsumerWorkload implements Workload {

    private static final Duration STANDBY = Duration.ofSeconds(5);
    private static final Duration TURN = Duration.ofSeconds(2);

    private final User user;
    private final ClientCalls calls;
    private final AtomicInteger generation;

    /** @param generation counts the consumers whose places were lost; all clients share it */
    ClientConsumerWorkload(User user, ClientCalls calls, AtomicInteger generation) {
        this.user = user;
        this.calls = calls;
        this.generation = generation;
    }

    @Override
    public boolean step() throws IOException, InterruptedException {
        int present = generation.get();
        Write.Consumer consumer = new Write.Consumer("listener-" + present, Selection.of(Writes.JOBS));
        ClaimCall claim = user.context.history.ownersOf(consumer).claim(user.name);
        try (Call call = calls.connection().forEach(consumer.name(), Writes.JOBS)) {
            JsonNode first = call.poll(STANDBY);
            if (first != null) {
                follow(call, first, claim);
            }
            return first != null;
        } catch (IOException e) {
            CallFailure failure = calls.failure(e);
            if (failure.kind() == Outcome.Kind.GONE) {
                generation.compareAndSet(present, present + 1);
            }
            throw failure;
        }
    }

    /** Records the values of one epoch, until the turn is over. */
    private void follow(Call call, JsonNode first, ClaimCall claim) throws IOException, InterruptedException {
        long epoch = first.required("epoch").asLong();
        if (epoch != 0) {
            claim.granted(epoch);
            user.tally.add(Tally.Count.HOLDERS, 1);
        }
        long endNanos = System.nanoTime() + TURN.toNanos();
        JsonNode event = first;
        while (event != null && event.required("epoch").asLong() == epoch) {
            Connection.Position at = Connection.Entry.of(event).position();
            claim.handling(at.log(), at.place());
            claim.passed(at.place());
            user.tally.add(Tally.Count.READ, 1);
            event = call.poll(Duration.ofNanos(endNanos - System.nanoTime()));
        }
    }

    /** The pause is longer than the time between two claims of a standby. */
    @Override
    public long pauseMillis() {
        return 1_500;
    }
}
