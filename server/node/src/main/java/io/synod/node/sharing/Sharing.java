package io.synod.node.sharing;

import io.synod.learner.Learner;
import io.synod.node.access.Caller;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.call.CheckpointCalls;
import io.synod.response.ResourceUse;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The pools of one node. Thread-safe. */
public final class Sharing {

    private final Map<Resource, Pool> pools = new EnumMap<>(Resource.class);
    private final TableShares tables;

    /** Makes the pools of a server that knows no log. */
    public Sharing() {
        this(List::of, System::nanoTime);
    }

    public Sharing(LogTables log, LongSupplier nanoTime) {
        for (Resource resource : Resource.values()) {
            pools.put(resource, new Pool(resource, nanoTime));
        }
        pool(Resource.CONNECTION_BYTES).setLimit(Runtime.getRuntime().maxMemory() / 5 * 2, () -> 0);
        this.tables = new TableShares(log, this::pool, nanoTime);
    }

    /** Makes the pools of a node that has a learner. */
    public static Sharing of(LearnerPart learner) {
        LearnerTables tables = new LearnerTables(learner);
        Sharing sharing = new Sharing(tables, System::nanoTime);
        tables.setLimits(sharing);
        sharing.pool(Resource.UPLOADS).setLimit(CheckpointCalls.WRITERS_MAX, () -> 0);
        sharing.pool(Resource.ERASURES).setLimit(Learner.ERASURES_MAX, () -> 0);
        return sharing;
    }

    public Pool pool(Resource resource) {
        return Objects.requireNonNull(pools.get(resource));
    }

    /** Returns the pools of the resources that this node has. */
    public List<Pool> pools() {
        return pools.values().stream().filter(pool -> pool.limit() != Long.MAX_VALUE).toList();
    }

    /** @param caller null if no token was shown */
    public Share shareOf(@Nullable Caller caller) {
        return new Share(this, tables, caller);
    }

    /** Says who holds how much. The result names tokens, so only an unlimited token may see it. */
    public List<ResourceUse> describe() {
        return pools().stream().map(Pool::describe).toList();
    }
}
