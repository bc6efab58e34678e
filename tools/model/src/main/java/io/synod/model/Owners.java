package io.synod.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Records what the owners and the operators of one consumer do. Thread-safe. */
public final class Owners {

    final Write.Consumer consumer;
    final List<ClaimCall> claims = new ArrayList<>();
    final List<ClaimCall.Span> resets = new ArrayList<>();
    /** By the place of a value: when an operator first asked to skip it. */
    final Map<Place, Long> skips = new HashMap<>();
    private final Clock clock;

    Owners(Clock clock, Write.Consumer consumer) {
        this.clock = clock;
        this.consumer = consumer;
    }

    /** Records that a caller claims the consumer. */
    public ClaimCall claim(String caller) {
        synchronized (clock) {
            claims.add(new ClaimCall(clock, caller));
            return claims.getLast();
        }
    }

    /** Records that an operator begins to reset or delete the consumer. Run the result once that is acknowledged. */
    public Runnable reset() {
        return ClaimCall.begin(clock, resets);
    }

    /** Records that an operator asks to skip a value. */
    public void skip(Place place) {
        synchronized (clock) {
            skips.putIfAbsent(place, clock.tick());
        }
    }
}
