package io.synod.learner.session;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Times the leases of consumers by one learner's monotonic clock (rule W3). A lease counts from when this learner has
 * noticed its last renewal, which is never before the owner sent that renewal. It is no part of the log's state.
 *
 * <p>A round reads the clock before it reads the socket, and the process may pause in between. So a renewal gets the
 * time of the round after the one that has found it.
 *
 * <p>A client whose move has ended an epoch keeps claims off as an owner does, but only briefly (rule W5).
 */
public final class ConsumerLeases {

    /** A search visits every owner, so it is not made for each of many renewals. */
    private static final long SEARCH_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** This time suffices for a distant client's question and its next attempt. */
    private static final long RESET_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Noticed(ConsumerState.Owner owner, long nanos) {}

    private record Reset(String consumer, long epoch) {}

    /** When this learner has noticed each reset that the table awaits. */
    private Map<Reset, Long> resets = new LinkedHashMap<>();
    private Map<String, Noticed> noticed = new LinkedHashMap<>();
    private @Nullable OwnershipTable searched;
    private long searchedChanges;
    private long searchedNanos;

    /** The owners that the last search has found; null once they have a time. */
    private @Nullable Map<String, ConsumerState.Owner> found;

    /** For each claim whose renewal no entry of the log has, the round that was told of it. */
    private final Map<Long, Long> told = new LinkedHashMap<>();

    /**
     * Begins the lease of a claim anew (rule W8). A claim that this learner has not delivered needs nothing, since its
     * lease begins later.
     */
    public void onRenewed(long call, long nowNanos) {
        told.put(call, nowNanos);
    }

    /** Notices the renewals and the failed moves that were delivered since the last search. */
    @SuppressWarnings("ReferenceEquality") // a snapshot replaces the table
    public void onRound(@Nullable StreamTable streams, long nowNanos) {
        if (found != null && nowNanos != searchedNanos) {
            Map<String, Noticed> timed = new LinkedHashMap<>();
            found.forEach((consumer, owner) -> timed.put(consumer, notice(consumer, owner, nowNanos)));
            noticed = timed;
            found = null;
        }
        if (!told.isEmpty()) {
            noticed.replaceAll((name, one) -> told.containsKey(one.owner.call()) ? new Noticed(one.owner, nowNanos)
                    : one);
            told.values().removeIf(roundNanos -> nowNanos - roundNanos > 0);
        }
        OwnershipTable table = streams == null ? null : streams.ownerships();
        if (table != null && (table != searched
                || table.changes() != searchedChanges && nowNanos - searchedNanos >= SEARCH_NANOS)) {
            found = new LinkedHashMap<>();
            table.forEachOwner(found::put);
            noticeResets(table, nowNanos);
            searched = table;
            searchedChanges = table.changes();
            searchedNanos = nowNanos;
        }
    }

    private void noticeResets(OwnershipTable table, long nowNanos) {
        Map<Reset, Long> timed = new LinkedHashMap<>();
        table.forEachAwaitedReset((consumer, epoch) -> {
            Reset reset = new Reset(consumer, epoch);
            timed.put(reset, resets.getOrDefault(reset, nowNanos));
        });
        resets = timed;
    }

    /** Returns whether claims still wait for the next attempt of a move that has ended the epoch. */
    public boolean awaitsReset(ConsumerState consumer, long nowNanos) {
        return searched != null && searched.awaitsReset(consumer.name())
                && nowNanos - resets.getOrDefault(new Reset(consumer.name(), consumer.epoch()), nowNanos) < RESET_NANOS;
    }

    /** Returns whether a consumer has an owner whose lease may still last. */
    public boolean isLeased(ConsumerState consumer, long nowNanos) {
        ConsumerState.Owner owner = consumer.owner();
        return owner != null && (told.containsKey(owner.call())
                || nowNanos - notice(consumer.name(), owner, nowNanos).nanos < leaseNanos(owner));
    }

    private static long leaseNanos(ConsumerState.Owner owner) {
        return TimeUnit.MILLISECONDS.toNanos(owner.leaseMillis());
    }

    private Noticed notice(String consumer, ConsumerState.Owner owner, long nowNanos) {
        Noticed known = noticed.get(consumer);
        return known != null && known.owner.equals(owner) ? known : new Noticed(owner, nowNanos);
    }
}
