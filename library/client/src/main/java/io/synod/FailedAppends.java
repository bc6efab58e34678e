package io.synod;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Keeps the failures of a connection's appends for {@link Log#flush} and {@link Synod#close}. Thread-safe. */
final class FailedAppends {

    /** An application that ignores its futures must not fill the heap during an outage. */
    private static final int KEPT_MAX = 1_024;

    /** Counts the failures that nobody has seen, and keeps the first of them. */
    private static final class Unseen {
        final Map<Receipt, SynodException> kept = new LinkedHashMap<>();
        long count;
    }

    /** The future of an append. It watches itself, since a dependent stage would cost each append two more objects. */
    private final class Receipt extends WatchedFuture<Position> implements WatchedFuture.Root {

        private final boolean isFlushed;
        private volatile boolean isSeen;
        private volatile boolean hasStage;
        private volatile @Nullable Unseen countedIn;

        Receipt(boolean isFlushed) {
            this.isFlushed = isFlushed;
        }

        @Override
        Root root() {
            return this;
        }

        @Override
        public void onStage() {
            hasStage = true;
        }

        @Override
        public void onSeen() {
            isSeen = true;
            if (countedIn != null) {
                forget(this);
            }
        }

        @Override
        public boolean completeExceptionally(Throwable failure) {
            if (failure instanceof SynodException own) {
                // CompletableFuture.allOf calls no method of this future, and shows only as a dependent.
                isSeen = isSeen || isDone() || (!hasStage && getNumberOfDependents() > 0);
                note(this, own);
                if (isSeen) {
                    forget(this);
                }
            }
            return super.completeExceptionally(failure);
        }
    }

    /** The monitor of this object guards these fields and their contents. */
    private final Unseen conditional = new Unseen();
    private Unseen sinceFlush = new Unseen();
    private @Nullable SynodException firstSinceFlush;

    /** @param isFlushed whether {@link #requireNone} reports a failure. A conflict is an answer, and no such failure */
    CompletableFuture<Position> newFuture(boolean isFlushed) {
        return new Receipt(isFlushed);
    }

    private synchronized void note(Receipt receipt, SynodException failure) {
        if (receipt.isFlushed && firstSinceFlush == null) {
            firstSinceFlush = failure;
        }
        Unseen unseen = receipt.isFlushed ? sinceFlush : conditional;
        if (unseen.kept.size() < KEPT_MAX) {
            unseen.kept.put(receipt, failure);
        }
        unseen.count++;
        receipt.countedIn = unseen;
    }

    private synchronized void forget(Receipt receipt) {
        Unseen unseen = receipt.countedIn;
        if (unseen != null) {
            receipt.countedIn = null;
            unseen.kept.remove(receipt);
            unseen.count--;
        }
    }

    /** @throws SynodException if an append without conditions and moves has failed since the last call */
    synchronized void requireNone() {
        SynodException failure = firstSinceFlush;
        if (failure != null) {
            firstSinceFlush = null;
            sinceFlush = new Unseen();
            throw new SynodException("an append before this flush has failed: " + failure.getMessage(), failure);
        }
    }

    /** @throws SynodException if an append has failed, and neither its future nor a flush has told the application */
    synchronized void requireNoneUnseen() {
        long count = sinceFlush.count + conditional.count;
        if (count > 0) {
            SynodException first = (sinceFlush.kept.isEmpty() ? conditional : sinceFlush).kept.values().stream()
                    .findFirst().orElse(null);
            throw new SynodException("this Synod is closed, but " + count + " of its appends failed unseen, and may be"
                    + " missing from the log; await each future, or call flush()"
                    + (first == null ? "" : ". The first failure: " + first.getMessage()), first);
        }
    }
}
