package io.synod.cluster;

import static io.synod.cluster.property.PaxosProperties.HEARTBEAT_INTERVAL;
import static io.synod.cluster.property.PaxosProperties.LEADER_TIMEOUT;
import static io.synod.cluster.property.PaxosProperties.LEARNER_LEASE;

import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PropertyValues;
import io.synod.cluster.property.Setting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The intervals and timeouts under {@code paxos.timing}, which the services and clients of a cluster must agree on.
 *
 * @param heartbeatInterval how often a leader sends a heartbeat and an acceptor sends a beacon (its status)
 * @param leaderTimeout how long a leader may be silent before another leader is elected
 * @param learnerLease how long an acceptor keeps sending to a learner that does not renew its registration
 */
public record ClusterTiming(Duration heartbeatInterval, Duration leaderTimeout, Duration learnerLease) {

    /** The default intervals and timeouts. */
    public static final ClusterTiming USUAL = of(new PropertyValues(List.of(), false));

    /**
     * The prefix of the environment variables that set a cluster's intervals and timeouts. The values of these
     * variables are copied into the cluster file when that file is written. Changing a variable later does not affect
     * the file.
     */
    public static final String ENVIRONMENT = "PAXOS_TIMING_";

    /**
     * Reads the intervals and timeouts.
     *
     * @throws ConfigurationException naming the property whose value is not a time above 0
     */
    public static ClusterTiming of(PropertyValues values) {
        return new ClusterTiming(values.get(HEARTBEAT_INTERVAL), values.get(LEADER_TIMEOUT), values.get(LEARNER_LEASE));
    }

    /** The lines of a {@code .properties} file that set these intervals and timeouts. */
    public List<String> toLines() {
        return List.of(
                HEARTBEAT_INTERVAL + "=" + heartbeatInterval.toMillis() + "ms",
                LEADER_TIMEOUT + "=" + leaderTimeout.toMillis() + "ms",
                LEARNER_LEASE + "=" + learnerLease.toMillis() + "ms");
    }

    /**
     * Returns the intervals and timeouts that a service would use if it were started with these environment variables.
     *
     * @throws ConfigurationException if a variable's value is not a time. The message names the corresponding property
     */
    public static ClusterTiming ofEnvironment(Map<String, String> variables) {
        List<Setting> settings = new ArrayList<>();
        variables.forEach((name, value) -> {
            if (name.startsWith(ENVIRONMENT)) {
                settings.add(new Setting("paxos.timing." + name.substring(ENVIRONMENT.length()), value, 0));
            }
        });
        return of(new PropertyValues(settings, false));
    }
}
