package io.synod.internal.replicate;

import io.synod.internal.Failure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Compares this copy's digests with those of the other copies, and holds answers back while this copy may differ. Of two digests the
 * one of more copies is right. Where as many have each, the one after fewer exceptions is, because what goes wrong in one process
 * usually throws there. Thread-safe.
 */
final class Agreement {

    /**
     * A check waits so long for the copies that were heard of before, counted from when this copy reads its own report in the log. Those
     * that stay silent are not waited for again.
     */
    static final long REPORTS_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int CHECKS_MAX = 64;
    private static final int PLACES_MAX = 1_024;

    private static final class Check {
        final Map<Long, Notice.Report> reports = new HashMap<>();
        final Set<Long> awaited = new HashSet<>();
        final CompletableFuture<Void> agreed = new CompletableFuture<>();
        boolean isReported;
        long untilNanos;
        boolean isOpen = true;
    }

    /** An answer that leaves once the copy is known to be right at an instance. */
    private record Held(long instance, CompletableFuture<Void> released) {}

    /** The copies that have one digest. */
    private record Party(long hash, int copies, long throwCount, long firstCaller) {}

    private static final Comparator<Party> RIGHT_FIRST = Comparator.comparingInt((Party party) -> -party.copies)
            .thenComparingLong(Party::throwCount).thenComparingLong(Party::firstCaller);

    private final long self;
    private final Set<Long> others = new HashSet<>();
    private final TreeMap<Long, Check> checks = new TreeMap<>();
    private final ArrayDeque<Held> held = new ArrayDeque<>();

    /** Holds the places in the code that have thrown here before. */
    private final Set<String> places = new HashSet<>();

    private volatile long lastHeard;

    /** The highest instance at which this copy may differ; 0 for none. */
    private volatile long doubted;

    Agreement(long self) {
        this.self = self;
        this.lastHeard = self;
    }

    /** Says that a copy has written to the log. */
    void heardOf(long caller) {
        if (caller != lastHeard && caller != self) {
            synchronized (this) {
                others.add(caller);
                lastHeard = caller;
            }
        }
    }

    /** Says that a copy takes no part in checks any more. */
    synchronized void left(long caller) {
        others.remove(caller);
        lastHeard = self;
        checks.values().forEach(check -> check.awaited.remove(caller));
    }

    /**
     * Says that a command has thrown here. Exceptions are ordinary results, so only the first one from each place is doubted.
     *
     * @param place null for a failure that is always doubted
     * @return whether a check should follow
     */
    synchronized boolean threw(long instance, @Nullable String place) {
        if (place != null && (places.size() >= PLACES_MAX || !places.add(place))) {
            return false;
        }
        doubted = others.isEmpty() ? doubted : instance;
        return true;
    }

    /** Returns whether answers are held back, and no check that could end this has begun. */
    synchronized boolean needsCheck() {
        return doubted != 0 && checks.tailMap(doubted).values().stream().noneMatch(check -> check.isOpen);
    }

    /** Returns what an answer that was just computed has to wait for; null if it may leave at once. */
    @Nullable
    CompletableFuture<Void> hold() {
        if (doubted == 0) {
            return null;
        }
        synchronized (this) {
            if (doubted == 0) {
                return null;
            }
            held.add(new Held(doubted, new CompletableFuture<>()));
            return held.getLast().released;
        }
    }

    /** Begins a check with this copy's report. The future is completed once this copy is found right, and fails otherwise. */
    synchronized CompletableFuture<Void> begin(Notice.Report own) {
        Check check = new Check();
        check.reports.put(self, own);
        check.awaited.addAll(others);
        checks.put(own.instance(), check);
        if (checks.size() > CHECKS_MAX) {
            checks.pollFirstEntry().getValue().agreed
                    .completeExceptionally(new Failure("too many checks were under way"));
        }
        return check.agreed;
    }

    /**
     * Says that this copy's reports up to an instance have come back through the log, or never will. Until then the reports of the
     * others may stand behind the same backlog.
     */
    synchronized void reported(long instance, long nowNanos) {
        for (Check check : checks.headMap(instance, true).values()) {
            if (!check.isReported) {
                check.isReported = true;
                check.untilNanos = nowNanos + REPORTS_NANOS;
            }
        }
    }

    /** Takes another copy's report. */
    synchronized void onReport(long caller, Notice.Report report) {
        Check check = checks.get(report.instance());
        if (check == null || caller == self) {
            return;
        }
        check.reports.put(caller, report);
        check.awaited.remove(caller);
        Long own = Objects.requireNonNull(check.reports.get(self)).hash();
        if (own != null && report.hash() != null && !own.equals(report.hash())) {
            check.isOpen = true;
            doubted = Math.max(doubted, report.instance());
        }
    }

    /** Ends the checks that are complete or overdue. Returns the instance at which this copy was found wrong; 0 if at none. */
    long judge(long nowNanos) {
        List<CompletableFuture<Void>> released = new ArrayList<>();
        try {
            return judge(nowNanos, released);
        } finally {
            // Callers' code follows on these, so the monitor is not held.
            released.forEach(future -> future.complete(null));
        }
    }

    private synchronized long judge(long nowNanos, List<CompletableFuture<Void>> released) {
        long right = 0;
        for (Map.Entry<Long, Check> entry : checks.entrySet()) {
            Check check = entry.getValue();
            if (!check.isOpen) {
                continue;
            }
            if (!check.awaited.isEmpty() && (!check.isReported || nowNanos - check.untilNanos < 0)) {
                break;
            }
            check.isOpen = false;
            List.copyOf(check.awaited).forEach(this::left);
            if (isWrong(check)) {
                return entry.getKey();
            }
            right = entry.getKey();
            released.add(check.agreed);
        }
        while (!held.isEmpty() && held.element().instance <= right) {
            released.add(held.remove().released);
        }
        doubted = doubted <= right ? 0 : doubted;
        return 0;
    }

    private boolean isWrong(Check check) {
        Map<Long, Party> parties = new HashMap<>();
        check.reports.forEach((caller, report) -> {
            Long hash = report.hash();
            if (hash != null) {
                parties.merge(hash, new Party(hash, 1, report.throwCount(), caller),
                        (one, other) -> new Party(hash, one.copies + 1,
                                Math.min(one.throwCount, other.throwCount),
                                Math.min(one.firstCaller, other.firstCaller)));
            }
        });
        Long own = Objects.requireNonNull(check.reports.get(self)).hash();
        return own != null && Collections.min(parties.values(), RIGHT_FIRST).hash != own;
    }

    /** Fails all that waits, and forgets all checks, because the copy stops or loads another state. */
    void abandon(Failure why) {
        List<CompletableFuture<Void>> failed = new ArrayList<>();
        synchronized (this) {
            held.forEach(one -> failed.add(one.released));
            checks.values().forEach(check -> failed.add(check.agreed));
            held.clear();
            checks.clear();
            places.clear();
            doubted = 0;
        }
        failed.forEach(future -> future.completeExceptionally(why));
    }
}
