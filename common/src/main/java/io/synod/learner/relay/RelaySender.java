package io.synod.learner.relay;

import io.synod.protocol.Bytes;
import io.synod.protocol.message.SubmitRefused;
import io.synod.role.Deterministic;
import io.synod.role.Effects;
import io.synod.role.LinkWait;
import io.synod.role.Links;
import io.synod.role.MonotonicTime;
import io.synod.role.ProposerChoice;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Consumer;

/**
 * Sends the entries of all relayed sessions to the leader, in the order of their arrival, until the log has them. After
 * a timeout, a refusal or an election it begins again at the oldest entries, with a small window. The leader and the
 * session table drop what comes twice.
 */
@Deterministic
final class RelaySender {

    private static final long WINDOW_BYTES_MIN = Links.BATCH_BYTES_MAX;
    private static final long WINDOW_BYTES_MAX = 8 << 20;
    private static final long TIMEOUT_NANOS_MIN = 100_000_000;
    private static final long TIMEOUT_NANOS_MAX = 1_000_000_000;
    private static final long REFUSED_NANOS = 20_000_000;

    /** The entries of one submit. */
    static final class Parcel extends ProposerChoice.Sent {

        private Bytes entries;
        private final Runnable onTooLarge;
        private final Consumer<Parcel> onOverloaded;

        /** The number of the send that counts in the window; 0 while the parcel waits. */
        private long attempt;

        /**
         * @param onTooLarge runs if the leader allows smaller values than this learner
         * @param onOverloaded runs if the leader may have had no room, once the parcel waits again
         */
        Parcel(Bytes entries, Runnable onTooLarge, Consumer<Parcel> onOverloaded) {
            this.entries = entries;
            this.onTooLarge = onTooLarge;
            this.onOverloaded = onOverloaded;
        }

        Bytes entries() {
            return entries;
        }
    }

    private final ProposerChoice proposers;
    private final LinkWait linkWait = new LinkWait();
    private final SequencedSet<Parcel> waiting = new LinkedHashSet<>();
    private final SequencedMap<Long, Parcel> sent = new LinkedHashMap<>();
    private long attempts;
    private long sentBytes;
    private long windowBytes = WINDOW_BYTES_MIN;
    private long timeoutNanos = TIMEOUT_NANOS_MIN;
    private long dueNanos = MonotonicTime.NO_DEADLINE;
    private long movesSeen;
    private boolean isRefused;
    private boolean hasAdvanced = true;

    RelaySender(ProposerChoice proposers) {
        this.proposers = proposers;
    }

    void add(Parcel parcel) {
        hasAdvanced |= waiting.isEmpty() && sent.isEmpty();
        waiting.add(parcel);
    }

    /** Puts parcels in the place of one that waits. */
    void replace(Parcel whole, List<Parcel> parts) {
        List<Parcel> before = List.copyOf(waiting);
        waiting.clear();
        before.forEach(one -> waiting.addAll(one.equals(whole) ? parts : List.of(one)));
        remove(whole);
    }

    /** Stops sending entries, because the log has them or nobody waits for them. */
    void remove(Parcel parcel) {
        if (parcel.attempt != 0) {
            // Only the oldest parcel restarts the timer, or a busy session would hide the loss of another's entries.
            hasAdvanced |= sent.firstEntry().getKey() == parcel.attempt;
            sent.remove(parcel.attempt);
            sentBytes -= parcel.entries.length();
            windowBytes = Math.min(WINDOW_BYTES_MAX, windowBytes + parcel.entries.length());
        }
        waiting.remove(parcel);
        parcel.attempt = 0;
        parcel.entries = Bytes.EMPTY;
    }

    void onRefused(int proposer, SubmitRefused refusal, long nowNanos) {
        Parcel parcel = sent.get(refusal.attempt());
        if (parcel == null) {
            return;
        }
        proposers.onRefused(proposer, refusal.reason(), refusal.leaderId(), nowNanos);
        if (refusal.reason() == SubmitRefused.Reason.TOO_LARGE) {
            parcel.onTooLarge.run();
        } else {
            goBack();
            isRefused = true;
            dueNanos = nowNanos + REFUSED_NANOS;
            if (refusal.reason() == SubmitRefused.Reason.OVERLOADED) {
                parcel.onOverloaded.accept(parcel);
            }
        }
    }

    private void goBack() {
        for (Parcel parcel : sent.sequencedValues().reversed()) {
            parcel.attempt = 0;
            waiting.addFirst(parcel);
        }
        sent.clear();
        sentBytes = 0;
        windowBytes = WINDOW_BYTES_MIN;
    }

    void onRound(long nowNanos, Effects effects) {
        if (isRefused && nowNanos < dueNanos) {
            return;
        }
        if (hasAdvanced || isRefused) {
            hasAdvanced = false;
            isRefused = false;
            proposers.onAnswer(nowNanos);
            timeoutNanos = TIMEOUT_NANOS_MIN;
            dueNanos = nowNanos + timeoutNanos;
        }
        if (!sent.isEmpty()) {
            goBackIfLost(sent.firstEntry().getValue(), nowNanos);
        }
        movesSeen = proposers.moves();
        while (!waiting.isEmpty() && sentBytes < windowBytes) {
            send(waiting.removeFirst(), nowNanos, effects);
        }
    }

    private void goBackIfLost(Parcel oldest, long nowNanos) {
        proposers.onRound(nowNanos);
        if (nowNanos >= dueNanos) {
            dueNanos = proposers.heldUntilNanos(linkWait, oldest, timeoutNanos, sentBytes, nowNanos);
        }
        boolean timedOut = nowNanos >= dueNanos;
        if (timedOut) {
            proposers.onTimeout(nowNanos, TIMEOUT_NANOS_MIN);
            timeoutNanos = Math.min(TIMEOUT_NANOS_MAX, 2 * timeoutNanos);
        }
        if (timedOut || movesSeen != proposers.moves()) {
            goBack();
            dueNanos = nowNanos + timeoutNanos;
        }
        // The refusal of a forwarded submit does not reach a learner.
        if (timedOut && oldest.proposer != proposers.leader()) {
            oldest.onOverloaded.accept(oldest);
        }
    }

    private void send(Parcel parcel, long nowNanos, Effects effects) {
        attempts++;
        parcel.attempt = attempts;
        parcel.proposer = proposers.current();
        parcel.moves = proposers.moves();
        parcel.lastSentNanos = nowNanos;
        sent.put(attempts, parcel);
        sentBytes += parcel.entries.length();
        proposers.submit(attempts, parcel.entries, effects);
    }

    long nextDeadlineNanos() {
        return waiting.isEmpty() && sent.isEmpty() ? MonotonicTime.NO_DEADLINE : dueNanos;
    }
}
