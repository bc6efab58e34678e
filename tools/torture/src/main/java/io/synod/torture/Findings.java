package io.synod.torture;

import io.synod.torture.cluster.Crash;
import io.synod.torture.operator.Breach;
import io.synod.torture.operator.Stall;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/** Collects what went wrong, by kind. The worst kind makes the exit status. Several threads may use it. */
final class Findings {

    /** Exit status: a process ended by itself, or a role failed. */
    static final int CRASH = 20;

    /** Exit status: something was lost, doubled, or out of order. */
    static final int SAFETY = 21;

    /** Exit status: the healed cluster made no progress. */
    static final int LIVENESS = 22;

    private static final int FINDINGS_A_KIND_MAX = 100;
    private static final int CHARS_MAX = 1_000;
    private static final int FRAMES_SHOWN = 4;

    private final Set<String> crashes = new LinkedHashSet<>();
    private final Set<String> breaches = new LinkedHashSet<>();
    private final Set<String> stalls = new LinkedHashSet<>();

    /**
     * Does some work, and turns whatever ends the work into a finding.
     *
     * @param cancelled says whether the work has lost its point, so that it may end by a cancellation
     */
    void guard(Runnable work, BooleanSupplier cancelled) {
        try {
            work.run();
        } catch (Breach e) {
            safety(List.of(String.valueOf(e.getMessage())));
        } catch (Stall e) {
            liveness(String.valueOf(e.getMessage()));
        } catch (Crash e) {
            crash(String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) {
            if (!(e instanceof CancellationException && cancelled.getAsBoolean())) {
                crash("the torture itself failed: " + e + " at "
                        + Arrays.stream(e.getStackTrace()).limit(FRAMES_SHOWN).toList());
            }
        }
    }

    synchronized void crash(String what) {
        add(crashes, what);
    }

    synchronized void safety(List<String> what) {
        what.forEach(one -> add(breaches, one));
    }

    /** A finding may quote a large value, and one fault may show in every later answer. */
    private static void add(Set<String> kind, String what) {
        if (kind.size() < FINDINGS_A_KIND_MAX) {
            kind.add(what.length() <= CHARS_MAX ? what : what.substring(0, CHARS_MAX) + "...");
        }
    }

    synchronized void liveness(String what) {
        stalls.add(what);
    }

    synchronized boolean isEmpty() {
        return crashes.isEmpty() && breaches.isEmpty() && stalls.isEmpty();
    }

    /** Returns a line for each finding, the worst kind first. */
    synchronized List<String> lines() {
        List<String> lines = new ArrayList<>();
        breaches.forEach(what -> lines.add("SAFETY: " + what));
        crashes.forEach(what -> lines.add("CRASH: " + what));
        stalls.forEach(what -> lines.add("LIVENESS: " + what));
        return lines;
    }

    /** Returns the exit status; 0 if nothing is wrong. */
    synchronized int status() {
        if (!breaches.isEmpty()) {
            return SAFETY;
        }
        if (!crashes.isEmpty()) {
            return CRASH;
        }
        return stalls.isEmpty() ? 0 : LIVENESS;
    }
}
