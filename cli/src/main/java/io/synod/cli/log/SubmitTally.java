package io.synod.cli.log;

import io.synod.cli.shared.ExitStatus;
import io.synod.client.output.RefusalReason;
import io.synod.protocol.SessionId;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Counts the outcomes of {@code synod submit}, and says at the end how it went. Not thread-safe. */
final class SubmitTally {

    private long delivered;
    private long refused;
    private long unknown;
    private long firstRefused;
    private @Nullable RefusalReason firstReason;
    private String firstDetail = "";
    private String firstUnknown = "";

    /**
     * Counts values that follow each other and have the same outcome.
     *
     * @param number the number of the first of them in the input, from 1
     */
    void add(long number, int count, ValueOutcome outcome) {
        switch (outcome) {
            case ValueOutcome.Decided _ -> delivered += count;
            case ValueOutcome.Refused refusal -> {
                if (refused == 0) {
                    firstRefused = number;
                    firstReason = refusal.reason();
                    firstDetail = refusal.detail();
                }
                refused += count;
            }
            case ValueOutcome.Unknown(SessionId session, long there) -> addUnknown(count,
                    number + " (session " + session + ", number " + there + " there): the deadline passed");
            case ValueOutcome.NodeFailed(String why) -> addUnknown(count, number + ": " + why);
        }
    }

    private void addUnknown(int count, String first) {
        firstUnknown = unknown == 0 ? first : firstUnknown;
        unknown += count;
    }

    /** Returns how many values have an outcome. */
    long values() {
        return delivered + refused + unknown;
    }

    boolean isFailing() {
        return refused > 0 || unknown > 0;
    }

    /** @param opened whether the cluster has opened a session, and so was reached */
    ExitStatus status(boolean opened) {
        if (unknown > 0) {
            return ExitStatus.UNKNOWN;
        }
        if (refused > 0) {
            // A value can be refused for its size or its token before any session is open.
            return opened || firstReason == RefusalReason.TOO_LARGE || firstReason == RefusalReason.DENIED
                    ? ExitStatus.REFUSED : ExitStatus.UNREACHABLE;
        }
        return ExitStatus.OK;
    }

    /** Returns the lines that tell the user how it went. */
    List<String> summary(boolean opened, long elapsedNanos) {
        List<String> lines = new ArrayList<>();
        lines.add(String.format(Locale.ROOT, "%d of %d delivered in %.2f s", delivered, values(), elapsedNanos / 1e9));
        if (firstReason != null) {
            lines.add("synod: " + refused + " certainly not submitted, the first is number " + firstRefused + ": "
                    + reason(firstReason, opened));
        }
        if (unknown > 0) {
            lines.add("synod: " + unknown + " unknown, may be decided yet; the first is number " + firstUnknown);
        }
        return lines;
    }

    private String reason(RefusalReason reason, boolean opened) {
        if (reason == RefusalReason.NOT_SENT && !firstDetail.isEmpty()) {
            return firstDetail;
        }
        return switch (reason) {
            case OVERLOADED -> "the proposers had no room until the deadline";
            case NO_LEADER -> "no proposer led until the deadline";
            case TOO_LARGE -> "it exceeds the largest value that is allowed (paxos.limits.value-bytes-max)";
            case MALFORMED -> "the proposers did not understand it; does the cluster run another version?";
            case NOT_SENT -> opened
                    ? "the values before it were not delivered before the deadline, or the cluster has changed to"
                            + " another log"
                    : "the cluster did not open a session before the deadline; 'synod status' says what runs,"
                            + " and whether this client's keys are out of date";
            case DENIED -> firstDetail;
            case QUEUE_FULL -> "too many values waited at the client";
            case NOT_RUNNING -> "the client has stopped";
            case SESSION_ENDED -> "its session ended first";
            case CONFLICT -> "a condition does not hold";
            case KEY_OF_ANOTHER_VALUE -> "its idempotency key stands for another value, or for an append";
        };
    }
}
