package io.synod.link;

import io.synod.protocol.ProtocolLimits;
import java.util.function.Consumer;

/**
 * Finds the size of the largest datagram that reaches one peer, without help from ICMP (RFC 8899). The size starts at
 * the node's upper bound, and is only tested when there is a reason to doubt it.
 *
 * <p>A <i>probe</i> is a pair of challenges: one in a short datagram, and one in a datagram that is padded to the size
 * under test. A size has failed only if the short challenges are answered and the padded ones are not. So a peer that
 * is down or cut off never lowers the size. Sizes are in bytes, and times are in nanoseconds of the node's clock. Not
 * thread-safe.
 */
public final class PathMtu {

    /**
     * The two challenges of a probe.
     *
     * @param bytes the size to which the datagram with {@code paddedToken} is padded
     */
    public record Probe(int shortToken, int paddedToken, int bytes) {}

    /** The RFC's BASE_PLPMTU. It fits the smallest MTU that IPv6 allows. */
    static final int BASE_BYTES = 1_200;

    /** A search ends when a size that passes and a size that fails are at most this far apart. */
    static final int STEP_BYTES = 16;

    /** The RFC's MAX_PROBES. It suggests 3, which the heavy loss that links must bear would reach too often. */
    private static final int FAILURES_MAX = 5;

    /** A test is abandoned after this many probes in a row without any answer. The wait doubles after each of them. */
    private static final int UNANSWERED_MAX = 6;

    private static final long UNANSWERED_NANOS = 50_000_000;

    /** The padded datagram's answer may come this much and one timeout later than the short datagram's answer. */
    private static final long LATER_NANOS = 10_000_000;

    /** For this long after a size has passed, the loss of a fragment is put down to other causes. */
    private static final long TRUSTED_NANOS = 250_000_000;

    /** The RFC's CONFIRMATION_TIMER: how often the size of datagrams that nobody acknowledges is tested. */
    private static final long CONFIRM_NANOS = 2_000_000_000L;

    /**
     * The RFC's PMTU_RAISE_TIMER doubles from the first to the second of these times. It is much shorter than the RFC
     * suggests, because a search that finds nothing new costs only a few datagrams of about the present size.
     */
    private static final long RAISE_NANOS_MIN = 1_000_000_000L;

    private static final long RAISE_NANOS_MAX = 32_000_000_000L;

    private enum State {
        /** No test runs. */
        SETTLED,
        /** A size that is in use is tested. If it fails, the size falls back and a search begins. */
        CONFIRMING,
        /** A size above the present size is tested. If it passes, it becomes the present size. */
        SEARCHING
    }

    private final int bytesMax;
    private final RoundTrip roundTrip;
    private State state = State.SETTLED;
    private int bytes;
    private int settledBytes;

    /** The longest datagram that was sent since a size last passed or fell back. */
    private int sentBytes;

    private boolean fragmentRepeated;
    private int passedBytes;
    private long passedNanos;

    /** The smallest size that has failed in this search; above {@link #bytesMax} if none has. */
    private int failedBytes;

    private long raiseNanos;
    private long raiseWaitNanos = RAISE_NANOS_MIN;

    private int testedBytes;
    private int failures;
    private int unanswered;
    private long dueNanos = Long.MAX_VALUE;

    /** The present test has used the tokens from {@code firstToken} up to {@code nextToken}, two for each probe. */
    private int firstToken;

    private int nextToken;

    /** The answer to a short challenge counts only from this token on, because peers repeat their answers. */
    private int newToken;

    /**
     * Creates the state of a path that is assumed to carry {@code bytesMax}.
     *
     * @param firstToken differs from the tokens that former links and incarnations have used
     */
    PathMtu(int bytesMax, RoundTrip roundTrip, int firstToken) {
        this.bytesMax = bytesMax;
        this.roundTrip = roundTrip;
        this.bytes = bytesMax;
        this.settledBytes = bytesMax;
        this.nextToken = firstToken;
    }

    /** The size of the largest datagram that may be sent to the peer now. */
    public int bytes() {
        return bytes;
    }

    /** The size at which the last search ended. Unlike {@link #bytes}, it does not follow the steps of a search. */
    public int settledBytes() {
        return settledBytes;
    }

    /** The time at which {@link Link#probe} must be called; {@link Long#MAX_VALUE} while no test runs. */
    public long dueNanos() {
        return dueNanos;
    }

    /**
     * Notes a datagram that is sent to the peer, and begins a test if one is due.
     *
     * @param acknowledged whether the datagram has a fragment of the link, so that its loss would be noticed
     */
    public void onSent(int datagramBytes, boolean acknowledged, long nowNanos) {
        boolean repeated = fragmentRepeated;
        fragmentRepeated = false;
        sentBytes = Math.max(sentBytes, datagramBytes);
        if (state != State.SETTLED) {
            return;
        }
        // The repeat of a fragment may be shorter than the datagram in which the fragment was lost.
        int doubted = repeated ? sentBytes : acknowledged ? 0 : datagramBytes;
        boolean trusted = Math.min(doubted, bytes) <= passedBytes
                && nowNanos - passedNanos < (repeated ? TRUSTED_NANOS : CONFIRM_NANOS);
        if (doubted > ProtocolLimits.DATAGRAM_BYTES_MIN && !trusted) {
            // Rounding up to a power of two keeps slowly growing datagrams from causing one test after the other.
            test(State.CONFIRMING, Math.min(bytes, Integer.highestOneBit(doubted - 1) << 1), nowNanos);
        } else if (bytes < bytesMax && nowNanos - raiseNanos >= 0) {
            beginSearch(nowNanos);
        }
    }

    /** Notes that the next datagram repeats a fragment of the link. */
    void onFragmentRepeated() {
        fragmentRepeated = true;
    }

    /** Notes that the peer has acknowledged a fragment that filled a datagram. That is as good as a probe. */
    void onFullFragmentArrived(long nowNanos) {
        if (state != State.SEARCHING) {
            confirm(bytes, nowNanos);
        }
    }

    /** Processes the peer's response to a challenge. A token that is not of the present test is ignored. */
    public void onResponse(int token, long nowNanos) {
        int offset = token - firstToken;
        if (state == State.SETTLED || offset < 0 || offset >= nextToken - firstToken) {
            return;
        }
        if (offset % 2 == 1) {
            onPassed(nowNanos);
        } else if (token - newToken >= 0) {
            newToken = token + 2;
            failures++;
            unanswered = 0;
            dueNanos = nowNanos + LATER_NANOS + roundTrip.timeoutNanos();
        }
    }

    /**
     * Advances the present test, which may change the size. Call this method once {@link #dueNanos} has come.
     *
     * @param out is given the next probe, if there is one
     */
    void onDue(Consumer<Probe> out, long nowNanos) {
        if (failures >= FAILURES_MAX) {
            onFailed(nowNanos);
        } else if (unanswered >= UNANSWERED_MAX) {
            // The peer is silent, so nothing is known about the size, and nothing is worth reporting.
            rest(nowNanos);
        }
        if (state != State.SETTLED) {
            dueNanos = nowNanos + (Math.max(UNANSWERED_NANOS, roundTrip.timeoutNanos()) << unanswered++);
            nextToken += 2;
            out.accept(new Probe(nextToken - 2, nextToken - 1, testedBytes));
        }
    }

    private void onPassed(long nowNanos) {
        if (state == State.CONFIRMING) {
            confirm(testedBytes, nowNanos);
        } else {
            bytes = testedBytes;
            search(nowNanos);
        }
    }

    private void confirm(int confirmedBytes, long nowNanos) {
        passedBytes = confirmedBytes;
        passedNanos = nowNanos;
        sentBytes = 0;
        state = State.SETTLED;
        dueNanos = Long.MAX_VALUE;
    }

    private void onFailed(long nowNanos) {
        if (state == State.CONFIRMING) {
            bytes = testedBytes > BASE_BYTES ? BASE_BYTES : ProtocolLimits.DATAGRAM_BYTES_MIN;
            passedBytes = 0;
            sentBytes = 0;
            raiseWaitNanos = RAISE_NANOS_MIN;
            beginSearch(nowNanos);
        } else {
            failedBytes = testedBytes;
            search(nowNanos);
        }
    }

    /** Begins with one step above the present size, so that the search ends there if the path has not changed. */
    private void beginSearch(long nowNanos) {
        failedBytes = bytesMax + 1;
        test(State.SEARCHING, Math.min(bytes + STEP_BYTES, bytesMax), nowNanos);
    }

    /** Tries the upper bound before it bisects, so that one probe undoes a fall-back that ordinary loss has caused. */
    private void search(long nowNanos) {
        if (bytes < bytesMax && failedBytes > bytesMax) {
            test(State.SEARCHING, bytesMax, nowNanos);
        } else if (failedBytes - bytes > STEP_BYTES) {
            test(State.SEARCHING, (bytes + failedBytes) / 2, nowNanos);
        } else {
            settledBytes = bytes;
            rest(nowNanos);
        }
    }

    private void rest(long nowNanos) {
        if (state == State.SEARCHING) {
            raiseNanos = nowNanos + raiseWaitNanos;
            raiseWaitNanos = Math.min(2 * raiseWaitNanos, RAISE_NANOS_MAX);
        }
        state = State.SETTLED;
        dueNanos = Long.MAX_VALUE;
    }

    private void test(State purpose, int size, long nowNanos) {
        state = purpose;
        testedBytes = size;
        failures = 0;
        unanswered = 0;
        firstToken = nextToken;
        newToken = nextToken;
        dueNanos = nowNanos;
    }
}
