package io.synod.simulation.owner;

import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.ConsumerCommand;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.reference.SubmittedAppends.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Works out the owner of one consumer from the judged appends, as {@code docs/protocol/consumers.md} says. It
 * checks that learners have submitted only what the rules allow. Of the product it uses only the decoder of commands.
 */
final class ReferenceOwner {

    /**
     * @param owner empty for none
     * @param stuckAt null if the consumer is not stuck
     * @param parked whether each parked value is due
     */
    record State(LogPosition position, long epoch, long fence, String owner, long generation, LogPosition origin,
            LogPosition skipped, @Nullable LogPosition stuckAt, Map<LogPosition, Boolean> parked) {}

    /** A lease, and the simulated time at which its last renewal was decided. */
    private record Lease(String owner, long epoch, long nanos, long renewedNanos) {}

    private static final Lease NONE = new Lease("", -1, 0, 0);

    private final String name;
    private final double drift;
    private final Checks checks;
    /** The lease at each revision. */
    private final List<Lease> leases = new ArrayList<>(List.of(NONE));
    private final Map<Long, String> claimants = new HashMap<>();
    private final Set<Long> fenced = new HashSet<>();
    private final Set<LogPosition> everStuckAt = new HashSet<>();
    private final Set<LogPosition> everRefusedAt = new HashSet<>();
    private final NavigableMap<LogPosition, Boolean> parked = new TreeMap<>();
    private LogPosition position = LogPosition.NOWHERE;
    private LogPosition origin = LogPosition.NOWHERE;
    private LogPosition skipped = LogPosition.NOWHERE;
    private @Nullable LogPosition stuckAt;
    private long epoch;
    private long fence;
    private long generation;
    private long millis;
    private long nowNanos;

    /** @param drift by which share a learner's clock may be fast */
    ReferenceOwner(String name, double drift, Checks checks) {
        this.name = name;
        this.drift = drift;
        this.checks = checks;
    }

    State state() {
        return new State(position, epoch, fence, leases.getLast().owner, generation, epoch == 0 ? position : origin,
                skipped, stuckAt, new TreeMap<>(parked));
    }

    /** Whether the log has an owner's claim of an epoch, and the fence of that epoch. */
    boolean hasGranted(String owner, long claimed) {
        return owner.equals(claimants.get(claimed)) && fenced.contains(claimed);
    }

    /** Takes an append, with the log's time and the simulated time of its instance. */
    void apply(AtomicAppend append, Verdict verdict, long logMillis, long decidedNanos) {
        millis = logMillis;
        nowNanos = decidedNanos;
        if (verdict != Verdict.HELD) {
            if (verdict == Verdict.CONSUMER_ELSEWHERE && fence != 0 && isOwnedAt(epoch)
                    && append.moves().stream().anyMatch(move -> move.to().isBefore(position)
                            && move.equals(new AtomicAppend.Move(name, position, move.to())))) {
                raiseEpoch();
            }
            if (verdict == Verdict.CONSUMER_ELSEWHERE && append.moves().stream().anyMatch(move -> position
                    .isBefore(move.to()) && move.equals(new AtomicAppend.Move(name, position, move.to())))) {
                everRefusedAt.add(position);
            }
            return;
        }
        ConsumerCommand command = ConsumerCommand.in(append);
        append.moves().stream().filter(move -> move.consumer().equals(name))
                .forEach(move -> move(move, command != null));
        if (command != null && command.change() instanceof ConsumerCommand.Skip(LogPosition value)
                && append.moves().getFirst().from().equals(position)) {
            checks.that(value.equals(skipped) && everRefusedAt.contains(position), "W9",
                    "an epoch is ended at %s for no refused move, or %s is skipped with it", position, value);
            raiseEpoch();
            stuckAt = null;
        } else if (command != null) {
            apply(command.change());
        }
    }

    private void move(AtomicAppend.Move move, boolean hasCommand) {
        if (move.toEpoch() != fence && move.toEpoch() != 0) {
            checks.that(claimants.containsKey(move.toEpoch()) && fenced.add(move.toEpoch()), "W2",
                    "the fence of the epoch %d is set twice, or without a claim", move.toEpoch());
        } else if (move.toEpoch() != fence && !hasCommand) {
            checks.that(!isOwnedAt(fence), "W2", "the fence of the epoch %d comes off under its owner", fence);
        }
        position = move.to();
        fence = move.toEpoch();
        if (!hasCommand && !move.hasEpoch() && epoch != 0 && !move.from().equals(move.to())) {
            beginGeneration(epoch == generation ? epoch : raiseEpoch());
        }
    }

    private void apply(ConsumerCommand.Change change) {
        Lease lease = leases.getLast();
        switch (change) {
            case ConsumerCommand.Claim claim when displaces(claim.revision(), claim.owner()) -> {
                if (generation == 0) {
                    beginGeneration(raiseEpoch());
                }
                claimants.put(raiseEpoch(), claim.owner());
                leases.add(new Lease(claim.owner(), epoch, claim.leaseMillis() * 1_000_000L, nowNanos));
            }
            case ConsumerCommand.Expire expiry when displaces(expiry.revision(), "") -> leases.add(NONE);
            case ConsumerCommand.Renew renewal when isOwnedAt(renewal.epoch()) -> {
                report(renewal.fault());
                leases.add(new Lease(lease.owner, epoch, lease.nanos, nowNanos));
            }
            case ConsumerCommand.Release release when release.epoch() == lease.epoch -> {
                if (isOwnedAt(release.epoch())) {
                    report(release.fault());
                }
                leases.add(NONE);
            }
            case ConsumerCommand.Reset _ -> beginGeneration(raiseEpoch());
            case ConsumerCommand.Skip(LogPosition value) -> {
                checks.that(everStuckAt.contains(value), "W6", "%s is skipped, where nobody was stuck", value);
                raiseEpoch();
                skipped = value;
                stuckAt = null;
            }
            case ConsumerCommand.Park park when isOwnedAt(park.epoch()) -> {
                parked.put(park.fault().position(), false);
                stuckAt = null;
            }
            case ConsumerCommand.Unpark unpark when unpark.epoch() == 0 || isOwnedAt(unpark.epoch()) ->
                    parked.remove(unpark.position());
            case ConsumerCommand.Retry(LogPosition value) ->
                    parked.replaceAll((at, isDue) -> isDue || value.isNowhere() || value.equals(at));
            default -> checks.passed();
        }
    }

    /** A void command is checked too, because a standby must write nothing while the lease that it has seen lasts. */
    private boolean displaces(long revision, String claimant) {
        checks.that(revision < leases.size(), "W3", "a command names the future revision %d", revision);
        Lease seen = leases.get((int) revision);
        checks.that(seen.owner.equals(claimant) || (nowNanos - seen.renewedNanos) * (1 + drift) >= seen.nanos, "W3",
                "'%s' writes against %s", claimant, seen);
        return revision == leases.size() - 1;
    }

    private boolean isOwnedAt(long claimed) {
        return epoch == claimed && leases.getLast().epoch == claimed;
    }

    private void report(@Nullable ConsumerFault fault) {
        stuckAt = fault == null ? null : fault.position();
        if (stuckAt != null) {
            everStuckAt.add(stuckAt);
        }
    }

    private long raiseEpoch() {
        leases.add(leases.getLast());
        epoch = Math.max(epoch + 1, millis);
        return epoch;
    }

    private void beginGeneration(long number) {
        generation = number;
        origin = position;
        skipped = LogPosition.NOWHERE;
        stuckAt = null;
        parked.keySet().removeIf(value -> !value.isBefore(position));
    }
}
