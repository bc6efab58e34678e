package io.synod.node.learner;

import static io.synod.cluster.property.PaxosProperties.ACCEPTOR_STORAGE;
import static io.synod.cluster.property.PaxosProperties.CAN_TRIM;
import static io.synod.cluster.property.PaxosProperties.CATCH_UP;
import static io.synod.cluster.property.PaxosProperties.CHECKPOINTS_KEPT;
import static io.synod.cluster.property.PaxosProperties.EXCLUDE_AFTER;
import static io.synod.cluster.property.PaxosProperties.KEYS_KEPT_FOR;
import static io.synod.cluster.property.PaxosProperties.LEARNER_FREE_BYTES_MIN;
import static io.synod.cluster.property.PaxosProperties.LEARNER_STORAGE;
import static io.synod.cluster.property.PaxosProperties.LOCAL_BYTES_MAX;
import static io.synod.cluster.property.PaxosProperties.MEMORY_BYTES;
import static io.synod.cluster.property.PaxosProperties.MEMORY_INSTANCES;
import static io.synod.cluster.property.PaxosProperties.SKIP_THROUGH;
import static io.synod.cluster.property.PaxosProperties.TRIM_EVERY;
import static io.synod.cluster.property.PaxosProperties.TRIM_EVERY_BYTES;

import io.synod.cluster.BufferSizes;
import io.synod.cluster.RetentionLimits;
import io.synod.cluster.property.PropertyValues;
import io.synod.cluster.property.StorageKind;
import io.synod.learner.setup.LearnerSettings;
import io.synod.node.part.NodeDescription;
import io.synod.node.policy.retention.LearnerRetention;
import io.synod.node.policy.retention.ObjectTails;
import io.synod.protocol.ChosenLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.membership.Continuation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the service around a learner.
 *
 * @param cluster the cluster's name
 * @param directory the data directory, which a learner in memory does not use
 * @param retention what the configuration says about retention
 * @param continuation the parts of former logs that the cluster's log takes over; null if there are none
 * @param memory how much of the log is in memory at most
 * @param freeBytesMin below this many free bytes the disk is nearly full
 * @param tailBytesMax how many bytes of objects' values are gathered before they go to the objects' checkpoints
 * @param excludeAfter for how long another learner must have been silent before a trim may exclude it
 * @param reliesOnOtherDisks whether the acceptors have disks, while this learner has none (rule E7)
 * @param skipThrough supplies the instance up to which an operator has given the log up (rule K6); 0 for none
 * @param keysKeptFor for how long the index of idempotency keys keeps a key; zero for no index
 */
public record LearnerServiceSettings(String cluster, long clusterId, int id, Quorums quorums, boolean isDurable,
        Path directory, LearnerRetention.Settings retention, @Nullable Continuation continuation, Memory memory,
        int checkpointsKept, long freeBytesMin, long tailBytesMax, Duration excludeAfter,
        boolean reliesOnOtherDisks, LongSupplier skipThrough, Duration keysKeptFor) {

    /** A learner waits this many heartbeats for each learner with a lower id before it asks for a trim by itself. */
    private static final long OTHERS_FIRST_BEACONS = 3;

    /** A bound on the newest instances in memory. */
    public record Memory(int instances, long bytes) {}

    static LearnerServiceSettings of(NodeDescription description) {
        PropertyValues properties = description.properties();
        boolean isDurable = properties.get(LEARNER_STORAGE) == StorageKind.DURABLE;
        // Without a disk, the instances in memory are the log itself, and no cache that may shrink.
        BufferSizes sizes = isDurable ? description.buffers() : BufferSizes.USUAL;
        LearnerSettings role = roleSettings(description);
        // No acceptor takes a learner for gone before its lease is over.
        Duration excludeAfter = Duration.ofNanos(Math.max(role.trim().goneNanos(), role.leaseNanos()));
        long skipThrough = properties.get(SKIP_THROUGH);
        return new LearnerServiceSettings(description.cluster().name(), description.clusterId(), description.id(),
                description.quorums(), isDurable, description.learnerDirectory(),
                new LearnerRetention.Settings(isDurable ? RetentionLimits.of(properties).toChosen() : ChosenLimits.NONE,
                        properties.get(LOCAL_BYTES_MAX)),
                description.continuation(),
                new Memory(properties.get(MEMORY_INSTANCES), sizes.of(properties, MEMORY_BYTES)),
                properties.get(CHECKPOINTS_KEPT), properties.get(LEARNER_FREE_BYTES_MIN),
                description.buffers().of(ObjectTails.BYTES_MAX), excludeAfter,
                !isDurable && properties.get(ACCEPTOR_STORAGE) == StorageKind.DURABLE, () -> skipThrough,
                properties.get(KEYS_KEPT_FOR));
    }

    static LearnerSettings roleSettings(NodeDescription description) {
        PropertyValues properties = description.properties();
        long heartbeatNanos = description.timing().heartbeatInterval().toNanos();
        // An interval above half of the acceptors' capacity is refused only with an explicit can-trim=true; cap it
        // here.
        long every = Math.min(properties.get(TRIM_EVERY), description.storedInstancesMax() / 2);
        // An acceptor in memory keeps on the heap whatever is not trimmed.
        BufferSizes untrimmed =
                properties.get(ACCEPTOR_STORAGE) == StorageKind.MEMORY ? description.buffers() : BufferSizes.USUAL;
        long everyBytes = Math.min(untrimmed.of(properties, TRIM_EVERY_BYTES), description.storedBytesMax() / 2);
        long slack = Math.min(LearnerSettings.Trim.NEVER.slackInstances(), every / 2);
        // If every learner may ask for a trim, one asks first, and the acceptors' beacons show the trim to the others.
        long beacons = properties.find(CAN_TRIM) == null ? OTHERS_FIRST_BEACONS * description.id() : 0;
        LearnerSettings usual = LearnerSettings.of(description.id(), description.layout(), description.quorums())
                .withTiming(heartbeatNanos, description.timing().learnerLease().toNanos())
                .withCatchUp(properties.get(CATCH_UP))
                .withStoring(LearnerSettings.Storing.MEMORY
                        .withDurable(properties.get(LEARNER_STORAGE) == StorageKind.DURABLE))
                .withTrim(new LearnerSettings.Trim(properties.get(CAN_TRIM), every, everyBytes, slack,
                        properties.get(EXCLUDE_AFTER).toNanos(), beacons * heartbeatNanos));
        return description.buffers().fit(usual);
    }
}
