package io.synod.cli.status;

import io.synod.protocol.RoleType;
import java.util.Comparator;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The rate at which a learner delivers.
 *
 * @param valuesPerSecond the delivered values
 * @param instancesPerSecond the delivered instances
 */
record Throughput(double valuesPerSecond, double instancesPerSecond) {

    /** Compares two surveys of the learner that has delivered most; null if no learner answered both surveys. */
    static @Nullable Throughput between(ClusterState before, ClusterState now) {
        ServiceState last = now.with(RoleType.LEARNER).stream().max(Comparator.comparingLong(ServiceState::delivered))
                .orElse(null);
        if (last == null || last.delivered() < 0) {
            return null;
        }
        for (ServiceState first : before.services()) {
            double seconds = (last.takenNanos() - first.takenNanos()) / 1e9;
            if (first.name().equals(last.name()) && first.delivered() >= 0 && seconds > 0) {
                return new Throughput(Math.max(0, last.values() - first.values()) / seconds,
                        Math.max(0, last.delivered() - first.delivered()) / seconds);
            }
        }
        return null;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%,.0f values a second in %,.0f instances", valuesPerSecond,
                instancesPerSecond);
    }
}
