package io.synod.node.status;

import io.synod.protocol.RoleType;
import io.synod.runtime.Node;
import io.synod.runtime.loop.EventLoop;
import io.synod.runtime.loop.LoopUnavailableException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.DoubleSupplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Caches the newest views of a node's roles. If the views are older than {@link #AGE_NANOS_MAX}, a caller asks the loop
 * for new views of all roles and waits briefly. If the loop does not answer, the caller gets the last views, and
 * {@link Views#ageNanos} tells their age. The loop takes no views while nobody asks. Any thread but the loop's may
 * call.
 */
public final class NodeViews {

    /** Views are reused up to this age. */
    public static final long AGE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long NEVER = Long.MIN_VALUE;
    private static final long WAIT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);
    /** A loop that did not answer is not asked again for this long. */
    static final long SPARED_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * Views taken in one round.
     *
     * @param takenNanos when the views were taken, by {@link System#nanoTime}
     * @param roles each role's view, or the exception's text if taking that view failed
     * @param storageFailure why storage failed; null while it works
     */
    public record Views(long takenNanos, Map<RoleType, Object> roles, @Nullable String storageFailure) {

        /** Returns the view of a role; null when there is none. */
        public <V> @Nullable V of(RoleType role, Class<V> type) {
            Object view = roles.get(role);
            return type.isInstance(view) ? type.cast(view) : null;
        }

        public long ageNanos() {
            return System.nanoTime() - takenNanos;
        }
    }

    private final EventLoop loop;
    private final Node node;
    private final List<RoleProbe<Object>> probes;
    private volatile @Nullable Views last;
    /** The time at which the loop last failed to answer; {@link #NEVER} if the loop has answered since. */
    private volatile long failedNanos = NEVER;

    @SuppressWarnings("unchecked") // a probe is given only the views that it has returned
    public NodeViews(EventLoop loop, Node node, List<RoleProbe<?>> probes) {
        this.loop = loop;
        this.node = node;
        this.probes = probes.stream().map(probe -> (RoleProbe<Object>) probe).toList();
    }

    /** Returns the newest views; null when the loop never gave any. */
    public @Nullable Views current() {
        Views views = last;
        return switch (loop.state()) {
            // A loop is new while its thread is being started, or if an HTTP call comes before the start.
            case NEW, RUNNING -> isGoodEnough(views) ? views : refresh();
            case STOPPED, FAILED -> views;
        };
    }

    private boolean isGoodEnough(@Nullable Views views) {
        long failed = failedNanos;
        return views != null && views.ageNanos() < AGE_NANOS_MAX
                || failed != NEVER && System.nanoTime() - failed < SPARED_NANOS;
    }

    private synchronized @Nullable Views refresh() {
        Views views = last;
        if (isGoodEnough(views)) {
            return views;
        }
        try {
            last = loop.call((nowNanos, effects) -> take(nowNanos), WAIT_NANOS_MAX);
            failedNanos = NEVER;
        } catch (LoopUnavailableException e) {
            // The loop's health reports the failure. The last views serve here, and the next callers do not wait.
            failedNanos = System.nanoTime();
        }
        return last;
    }

    private Views take(long nowNanos) {
        Map<RoleType, Object> views = new EnumMap<>(RoleType.class);
        for (RoleProbe<Object> probe : probes) {
            try {
                views.put(probe.role(), probe.view(nowNanos));
            } catch (RuntimeException e) {
                // A failure to take a view must not end the role.
                views.put(probe.role(), "the view failed: " + e);
            }
        }
        Throwable storage = node.storageFailure();
        return new Views(System.nanoTime(), Collections.unmodifiableMap(views),
                storage == null ? null : storage.toString());
    }

    /** Returns the newest view of one role; null when there is none. */
    public <V> @Nullable V current(RoleProbe<V> probe, Class<V> type) {
        Views views = current();
        return views == null ? null : views.of(probe.role(), type);
    }

    /** Returns the reader of a number in one role's newest view, which reads 0 before there is any view. */
    public <V> DoubleSupplier number(RoleProbe<V> probe, Class<V> type, ToDoubleFunction<V> read) {
        return () -> {
            V view = current(probe, type);
            return view == null ? 0 : read.applyAsDouble(view);
        };
    }

    /** Returns the condition of each role's quorum. */
    public Map<RoleType, Condition> quorums() {
        Map<RoleType, Condition> conditions = new EnumMap<>(RoleType.class);
        Views views = current();
        for (RoleProbe<Object> probe : probes) {
            conditions.put(probe.role(), quorum(probe, views == null ? null : views.roles().get(probe.role())));
        }
        return conditions;
    }

    /** Returns why each absent role does not take part though other nodes do; empty while no role is absent. */
    public Map<RoleType, String> absences() {
        return collect(RoleProbe::absence);
    }

    /** Returns for each role why it is absent, or what it still lacks; empty while the cluster can count on all. */
    public Map<RoleType, String> shortcomings() {
        Map<RoleType, String> said = collect(RoleProbe::pending);
        said.putAll(absences());
        return said;
    }

    /** Returns a description for each role that was removed from the cluster; empty while no role was removed. */
    public Map<RoleType, String> removals() {
        return collect(RoleProbe::removal);
    }

    private Map<RoleType, String> collect(BiFunction<RoleProbe<Object>, Object, @Nullable String> say) {
        Map<RoleType, String> said = new EnumMap<>(RoleType.class);
        Views views = current();
        for (RoleProbe<Object> probe : probes) {
            Object view = views == null ? null : views.roles().get(probe.role());
            String words = view == null || view instanceof String ? null : say.apply(probe, view);
            if (words != null) {
                said.put(probe.role(), words);
            }
        }
        return said;
    }

    private static Condition quorum(RoleProbe<Object> probe, @Nullable Object view) {
        if (view == null) {
            return Condition.notOk("the loop has not reported the role's state yet");
        }
        // The map holds, for each role, the view that the role's own probe returned, or a text.
        return view instanceof String text ? Condition.notOk(text) : probe.quorum(view);
    }
}
