package io.synod.simulation.call;

import io.synod.model.Write;
import io.synod.protocol.stream.Labels;
import io.synod.simulation.random.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Makes up the single values of all users of a run, so that one user repeats what another has submitted. */
public final class ValueMaker {

    /** One of this many of the newest values under keys may be submitted again. */
    private static final int RETRIED = 6;

    private final Writes writes;
    private final SeededRandom random;
    private final List<Writes.Value> lastKeyed = new ArrayList<>();

    public ValueMaker(Writes writes, SeededRandom random) {
        this.writes = writes;
        this.random = random;
    }

    /** Returns a new value without a key. */
    public Writes.Value next(int length, List<String> streams) {
        String id = writes.newId();
        return new Writes.Value(new Labels(streams, Map.of()).attachTo(Payload.of(id, length)),
                Write.of(new Write.Value(id, streams, null)));
    }

    /**
     * Returns a new value under a new key, a value that was submitted lately, or another value under that one's key.
     *
     * @param streams the streams of a new value; if there are none, the value that is returned has none either
     */
    public Writes.Value nextKeyed(int length, List<String> streams) {
        Writes.Value before = lastKeyed.isEmpty() || random.chance(0.4) ? null : random.oneOf(lastKeyed);
        if (before != null && random.chance(0.8)
                && (!streams.isEmpty() || before.write().values().getFirst().streams().isEmpty())) {
            return before;
        }
        Writes.Value plain = next(length, streams);
        String key = before == null ? "key-" + writes.newId() : Objects.requireNonNull(before.write().key());
        Writes.Value keyed = new Writes.Value(plain.bytes(), plain.write().withKey(key));
        lastKeyed.add(keyed);
        if (lastKeyed.size() > RETRIED) {
            lastKeyed.removeFirst();
        }
        return keyed;
    }
}
