package io.synod.node.sharing;

import io.synod.node.problem.ProblemException;
import java.util.ArrayList;
import java.util.List;

/** All that one request, WebSocket or subscription holds until it ends. One thread takes, and then any may close. */
public final class Holds implements AutoCloseable {

    private record Taken(Resource resource, long amount, Pool.Hold hold) {}

    private final Share share;
    private final List<Taken> taken = new ArrayList<>();

    public Holds(Share share) {
        this.share = share;
    }

    /**
     * Takes some of a resource, and the memory that goes with it.
     *
     * @throws ProblemException with status 429 if the token has used up its quota. All is then given back
     */
    public void take(Resource resource, long amount) {
        add(resource, amount);
        add(Resource.CONNECTION_BYTES, amount * resource.heapBytes);
    }

    private void add(Resource resource, long amount) {
        // The memory does not bind other callers, so they must not use it up either.
        if (amount == 0 || (resource == Resource.CONNECTION_BYTES && !share.isLimited())) {
            return;
        }
        Pool.Hold hold = share.open(resource);
        taken.add(new Taken(resource, amount, hold));
        try {
            hold.take(amount);
        } catch (ProblemException e) {
            close();
            throw e;
        }
    }

    /** Takes the same anew, for a WebSocket that begins only after its request has ended. It may be refused too. */
    public Holds takeAgain() {
        close();
        Holds again = new Holds(share);
        taken.forEach(one -> again.add(one.resource, one.amount));
        return again;
    }

    @Override
    public void close() {
        taken.forEach(one -> one.hold.close());
    }
}
