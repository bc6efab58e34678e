package io.synod.cli.repair;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.NodeId;
import io.synod.response.HistoryStatus;
import io.synod.response.HistoryStatus.ScrubStatus;
import io.synod.retention.Census;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;

/** Follows one learner through a requested pass, and through the repair of what it finds. Not thread-safe. */
final class WatchedScrub {

    /** A learner needs a moment to repair from its own memory, so a hole that no disk has is not lost at once. */
    static final Duration HOPELESS_MAX = Duration.ofSeconds(3);
    static final Duration STANDSTILL_MAX = Duration.ofMinutes(2);

    private final NodeId node;
    private final long pass;
    private final ScrubStatus before;
    private ScrubStatus now;
    private InstanceRanges found = InstanceRanges.NONE;
    private InstanceRanges holes = InstanceRanges.NONE;
    private long movedNanos;

    /** @param pass the number of passes at which the requested one has ended */
    WatchedScrub(NodeId node, long pass, ScrubStatus before, long nowNanos) {
        this.node = node;
        this.pass = pass;
        this.before = before;
        this.now = before;
        this.movedNanos = nowNanos;
    }

    NodeId node() {
        return node;
    }

    /**
     * Takes the learner's present state, and returns whether nothing more is to be waited for.
     *
     * @throws CommandFailure if the pass or the repair stands still
     */
    boolean isOver(HistoryStatus status, Census census, long nowNanos) {
        ScrubStatus scrub = Objects.requireNonNull(status.scrub());
        InstanceRanges open = InstanceRanges.parse(status.holes());
        // Later passes read too, which is no progress of the repair.
        if (!open.equals(holes) || (!hasRead() && !scrub.equals(now))) {
            movedNanos = nowNanos;
        }
        now = hasRead() ? now : scrub;
        holes = open;
        found = found.union(InstanceRanges.parse(scrub.found())).union(open);
        if (hasRead() && holes.intersection(census.readable()).isEmpty()) {
            return holes.minus(census.givenUp()).isEmpty() || nowNanos - movedNanos >= HOPELESS_MAX.toNanos();
        }
        if (nowNanos - movedNanos >= STANDSTILL_MAX.toNanos()) {
            throw new CommandFailure(ExitStatus.UNKNOWN, state() + ", and has made no progress for "
                    + STANDSTILL_MAX.toMinutes() + " minutes. It goes on trying, and its log output says what fails");
        }
        return false;
    }

    private boolean hasRead() {
        return now.passes() >= pass;
    }

    String state() {
        return node + (hasRead() ? " repairs " + holes.inWords()
                : " has read " + Objects.requireNonNullElse(now.percent(), 0) + " %");
    }

    /** Says what was read, found and repaired. Scripts may match the word "healed", so it stays. */
    String outcome() {
        long files = now.damagedFiles() - before.damagedFiles();
        InstanceRanges healed = found.minus(holes);
        return String.format(Locale.ROOT, "%s has read %,.1f MB", node,
                Math.max(0, now.readBytes() - before.readBytes()) / 1e6)
                + (found.isEmpty() && files <= 0 ? "; no damage" : "")
                + (healed.isEmpty() ? "" : "; damaged and healed: " + healed.inWords())
                + (holes.isEmpty() ? "" : "; damaged and not healed: " + holes.inWords())
                + (files <= 0 ? "" : "; damaged snapshots or checkpoints, which its log output names: " + files);
    }
}
