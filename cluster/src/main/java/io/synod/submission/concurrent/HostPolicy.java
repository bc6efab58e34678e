package io.synod.submission.concurrent;

import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * The one policy for choosing a host and trying again. A caller stays with one host until it leaves it for the next,
 * and pauses twice as long after each round that has failed. A question that any host can answer goes to the next host
 * as well once it is <em>late</em>. A host with a late question is asked last, so that a host that hangs delays only
 * the first calls, and collects no more. Hosts are told apart by their {@code toString}.
 */
@Deterministic
public final class HostPolicy {

    public static final long WAIT_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(200);
    static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /** The caller has left these hosts since it last got further. */
    private final Set<String> left = new TreeSet<>();
    /** The number of late questions of each host that has any. */
    private final Map<String, Integer> late = new TreeMap<>();
    private long waitNanos = WAIT_NANOS_MIN;
    private long pauseNanos = PAUSE_NANOS_MIN;
    private int present;

    /** Returns the present host. */
    public <H> H choose(List<H> all) {
        return all.get(Math.floorMod(present, all.size()));
    }

    /** Makes a host the present one, by an index that counts round. */
    public void turnTo(int index) {
        present = index;
    }

    /** Goes on to the next host. */
    public void leave(List<?> all) {
        left.add(choose(all).toString());
        present++;
    }

    /**
     * Returns the present host, followed by those that may be asked as well if it is slow to answer. A host that the
     * caller has just left is not among those, or it would overtake a slow host again and again.
     */
    public <H> List<H> candidates(List<H> all) {
        if (all.stream().allMatch(host -> left.contains(host.toString()))) {
            left.clear();
        }
        List<H> inOrder = new ArrayList<>(all);
        Collections.rotate(inOrder, -Math.floorMod(present, all.size()));
        inOrder.subList(1, inOrder.size()).removeIf(host -> left.contains(host.toString()));
        return inOrder;
    }

    /** Says that the caller has got further. */
    public void onProgress() {
        left.clear();
    }

    /** Returns the pause after a round that has failed. */
    public long nextPauseNanos() {
        long nanos = pauseNanos;
        pauseNanos = Math.min(PAUSE_NANOS_MAX, 2 * nanos);
        return nanos;
    }

    /** Says that a host has served, so that pauses are short again. */
    public void onServed() {
        pauseNanos = PAUSE_NANOS_MIN;
    }

    /** Returns the hosts in their order, except that those with late questions come last. */
    public <H> List<H> inOrder(List<? extends H> hosts) {
        return hosts.stream().<H>map(host -> host).sorted(Comparator.comparing(this::isLate)).toList();
    }

    boolean isLate(Object host) {
        return !late.isEmpty() && late.containsKey(host.toString());
    }

    /** Returns how long a host has to answer before the next host is asked as well. */
    public long waitNanos() {
        return waitNanos;
    }

    /**
     * Takes how long the host took whose answer was used. The wait follows that time, because on a slow link or under
     * overload all answers are slow, and further questions would only add to the load.
     */
    public void onAnswered(long tookNanos) {
        waitNanos = Math.clamp(2 * tookNanos, WAIT_NANOS_MIN, WAIT_NANOS_MAX);
    }

    public void onLate(Object host) {
        late.merge(host.toString(), 1, Integer::sum);
    }

    /** Says that a late question has ended, with an answer or without. */
    public void onLateEnded(Object host) {
        late.computeIfPresent(host.toString(), (name, count) -> count == 1 ? null : count - 1);
    }
}
