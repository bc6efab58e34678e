package io.synod.internal.replicate.copy;

import io.synod.internal.replicate.notice.Notice;
import io.synod.internal.state.format.Fingerprint;
import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Compares this copy's digests with those of the other copies, and says while this copy may differ. Of two digests, the
 * one that more copies have is right. If as many have each, the one after fewer exceptions is right, because what goes
 * wrong in one process usually throws there. Such a tie first waits for further reports, because a copy that has never
 * written to the log is not known. Of a large state only some copies report a hash. If those hashes differ,
 * no majority is known, and the check is disputed.
 */
@Deterministic
final class DigestAgreement {

    /**
     * A check waits so long for the copies that were heard of before, counted from when this copy reads its own report
     * in the log. Those that stay silent are not waited for again.
     */
    static final long REPORTS_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** This sender never reports. */
    private static final long UNKNOWN_COPY = Long.MIN_VALUE;

    private static final int CHECKS_MAX = 64;
    private static final int PLACES_MAX = 1_024;

    private static final class Check {
        final Map<Long, Notice.Report> reports = new TreeMap<>();
        final Set<Long> awaited = new TreeSet<>();
        boolean isReported;
        boolean hasTied;
        long untilNanos;
        boolean isOpen = true;
    }

    /**
     * The result of the checks that have ended.
     *
     * @param right the instances at which this copy was found right, in their order
     * @param wrongAt the instance at which this copy was found wrong; 0 if at none
     * @param disputedAt the instance of a check that must be repeated with the state of all copies; 0 for none
     */
    record Verdict(List<Long> right, long wrongAt, long disputedAt) {}

    /** The copies that have one digest. */
    private record Party(long hash, int copies, long throwCount, long firstCaller) {}

    private static final Comparator<Party> RIGHT_FIRST = Comparator.comparingInt((Party party) -> -party.copies)
            .thenComparingLong(Party::throwCount).thenComparingLong(Party::firstCaller);

    private final long self;
    private final Set<Long> others = new TreeSet<>();
    private final TreeMap<Long, Check> checks = new TreeMap<>();

    /** Holds the places in the code that have thrown here before. */
    private final Set<String> places = new TreeSet<>();

    private long lastHeard;

    private volatile long doubted;

    DigestAgreement(long self) {
        this.self = self;
        this.lastHeard = self;
    }

    /** Says that a copy has written to the log. */
    void heardOf(long caller) {
        if (caller != lastHeard && caller != self) {
            others.add(caller);
            lastHeard = caller;
        }
    }

    /** Says that this copy has left out notices, so that its first check waits for copies which it does not know. */
    void onNoticesMissed() {
        others.add(UNKNOWN_COPY);
    }

    /** Returns whether another copy may run. */
    boolean hasOthers() {
        return !others.isEmpty();
    }

    /** Returns how many other copies may run. */
    int countOthers() {
        return others.size();
    }

    /** Returns whether an instance picks this copy among all but one. Copies that know the same copies pick one. */
    boolean picks(long instance, long apart) {
        List<Long> rest = others.stream().filter(other -> other != apart).toList();
        return instance % (rest.size() + 1) == rest.stream().filter(other -> other < self).count();
    }

    /** Says that a copy takes no part in checks any more. */
    void left(long caller) {
        others.remove(caller);
        lastHeard = self;
        checks.values().forEach(check -> check.awaited.remove(caller));
    }

    /**
     * Says that a command has thrown here. Exceptions are ordinary results, so only the first one from each place is
     * doubted.
     *
     * @param place null for a failure that is always doubted
     * @return whether a check should follow
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // calls do not overlap
    boolean threw(long instance, @Nullable String place) {
        if (place != null && (places.size() >= PLACES_MAX || !places.add(place))) {
            return false;
        }
        doubted = others.isEmpty() ? doubted : instance;
        return true;
    }

    /** Returns whether answers are held back, and no check that could end this has begun. */
    boolean needsCheck() {
        return doubted != 0 && checks.tailMap(doubted).values().stream().noneMatch(check -> check.isOpen);
    }

    /** Returns whether a check is open, or this copy may differ. */
    boolean isBusy() {
        return doubted != 0 || checks.values().stream().anyMatch(check -> check.isOpen);
    }

    /** Returns the highest instance at which this copy may differ; 0 for none. Any thread may call it. */
    long doubted() {
        return doubted;
    }

    /** Begins a check with this copy's report. Returns the instance of a check that is given up for it; 0 for none. */
    long begin(Notice.Report own) {
        Check check = new Check();
        check.reports.put(self, own);
        check.awaited.addAll(others);
        checks.put(own.instance(), check);
        return checks.size() > CHECKS_MAX ? checks.pollFirstEntry().getKey() : 0;
    }

    /**
     * Says that this copy's reports up to an instance have come back through the log, or never will. Until then the
     * reports of the others may stand behind the same backlog.
     */
    void reported(long instance, long nowNanos) {
        for (Check check : checks.headMap(instance, true).values()) {
            if (!check.isReported) {
                check.isReported = true;
                check.untilNanos = nowNanos + REPORTS_NANOS;
            }
        }
    }

    /** Says that this copy is held up by one entry. The reports that it waits for may stand behind that entry. */
    void onHeldUp(long nowNanos) {
        checks.values().forEach(check -> check.untilNanos = nowNanos + REPORTS_NANOS);
    }

    /** Takes another copy's report. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // calls do not overlap
    void onReport(long caller, Notice.Report report) {
        Check check = checks.get(report.instance());
        if (check == null || caller == self) {
            return;
        }
        check.reports.put(caller, report);
        check.awaited.remove(caller);
        Notice.Report own = Objects.requireNonNull(check.reports.get(self));
        if (differ(own.hash(), report.hash()) || differ(own.stateHash(), report.stateHash())) {
            check.isOpen = true;
            doubted = Math.max(doubted, report.instance());
        }
    }

    private static boolean differ(@Nullable Long one, @Nullable Long other) {
        return one != null && other != null && !one.equals(other);
    }

    /** Ends the checks that are complete or overdue. */
    Verdict judge(long nowNanos) {
        List<Long> right = new ArrayList<>();
        for (Map.Entry<Long, Check> entry : checks.entrySet()) {
            Check check = entry.getValue();
            if (!check.isOpen) {
                continue;
            }
            boolean withState = check.reports.values().stream()
                    .allMatch(report -> report.hash() == null || report.stateHash() != null);
            List<Party> parties = partiesOf(check, withState);
            boolean isTied = parties.size() > 1 && parties.getFirst().copies == parties.get(1).copies;
            if (isTied && !check.hasTied) {
                check.hasTied = true;
                check.untilNanos = nowNanos + REPORTS_NANOS;
            }
            if ((isTied || !check.awaited.isEmpty()) && (!check.isReported || nowNanos - check.untilNanos < 0)) {
                break;
            }
            check.isOpen = false;
            List.copyOf(check.awaited).forEach(this::left);
            Long own = digestOf(Objects.requireNonNull(check.reports.get(self)), withState);
            if (own != null && parties.getFirst().hash != own) {
                return new Verdict(right, entry.getKey(), 0);
            }
            if (!withState && isDisputed(check)) {
                return new Verdict(right, 0, entry.getKey());
            }
            right.add(entry.getKey());
        }
        if (!right.isEmpty() && doubted <= right.getLast()) {
            doubted = 0;
        }
        return new Verdict(right, 0, 0);
    }

    private boolean isDisputed(Check check) {
        Notice.Report own = Objects.requireNonNull(check.reports.get(self));
        return check.reports.values().stream()
                .anyMatch(report -> !differ(own.hash(), report.hash()) && differ(own.stateHash(), report.stateHash()));
    }

    private static @Nullable Long digestOf(Notice.Report report, boolean withState) {
        Long hash = report.hash();
        Long ofState = report.stateHash();
        return hash == null || ofState == null || !withState ? hash : Long.valueOf(Fingerprint.next(hash, ofState));
    }

    /** Returns the parties of a check, the one that is right first. */
    private static List<Party> partiesOf(Check check, boolean withState) {
        Map<Long, Party> parties = new TreeMap<>();
        check.reports.forEach((caller, report) -> {
            Long hash = digestOf(report, withState);
            if (hash != null) {
                parties.merge(hash, new Party(hash, 1, report.throwCount(), caller),
                        (one, other) -> new Party(hash, one.copies + 1,
                                Math.min(one.throwCount, other.throwCount),
                                Math.min(one.firstCaller, other.firstCaller)));
            }
        });
        return parties.values().stream().sorted(RIGHT_FIRST).toList();
    }

    /** Forgets all checks and doubts, because the copy stops or loads another state. */
    void abandon() {
        checks.clear();
        places.clear();
        doubted = 0;
    }
}
