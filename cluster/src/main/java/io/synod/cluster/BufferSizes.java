package io.synod.cluster;

import io.synod.cluster.property.Property;
import io.synod.cluster.property.PropertyValues;
import io.synod.learner.setup.LearnerSettings;
import io.synod.protocol.ProtocolLimits;
import io.synod.runtime.setup.NodeSettings;

/**
 * Scales the buffers of the library and of an embedded member to the heap, which they share with an application. The
 * usual sizes are made for a heap of about 1 GB, of which the application uses half.
 *
 * @param divisor what the usual sizes are divided by: 1, 2, 4 or 8
 */
public record BufferSizes(int divisor) {

    /** The sizes of a service, which has its heap to itself. */
    public static final BufferSizes USUAL = new BufferSizes(1);

    /** Some collectors report a tenth less than {@code -Xmx}, so the steps lie between the common settings. */
    private static final long USUAL_HEAP_BYTES_MIN = 768L << 20;
    private static final int DIVISOR_MAX = 8;

    /** Returns the sizes for the heap of this JVM. */
    public static BufferSizes ofThisHeap() {
        return ofHeap(Runtime.getRuntime().maxMemory());
    }

    /** Returns the usual sizes from 768 MB on, half of them from 384 MB, a quarter from 192 MB, or else an eighth. */
    public static BufferSizes ofHeap(long heapBytes) {
        int divisor = 1;
        while (divisor < DIVISOR_MAX && heapBytes < USUAL_HEAP_BYTES_MIN / divisor) {
            divisor *= 2;
        }
        return new BufferSizes(divisor);
    }

    /** Returns the size of a buffer that usually has so many bytes. */
    public long of(long usualBytes) {
        return usualBytes / divisor;
    }

    /** Returns the size that a property was set to, or else the scaled default. */
    public long of(PropertyValues values, Property<Long> size) {
        Long set = values.find(size);
        return set != null ? set : of(values.get(size));
    }

    /** Scales what a learner holds of instances that it has not delivered or not stored yet. */
    public LearnerSettings fit(LearnerSettings usual) {
        LearnerSettings.Storing storing = usual.storing();
        return usual.withWindow(usual.windowInstances(), of(usual.windowBytesMax()))
                .withStoring(new LearnerSettings.Storing(storing.durable(), storing.snapshotInstances(),
                        storing.snapshotBytes(), storing.snapshotSliceBytes(), storing.unstoredInstancesMax(),
                        of(storing.unstoredBytesMax())));
    }

    /**
     * Scales what a node holds of messages that are incomplete or wait for a commit. The largest message still fits.
     */
    public NodeSettings.Bounds fit(NodeSettings.Bounds usual) {
        return new NodeSettings.Bounds(usual.clientsMax(), usual.reassembliesMax(),
                Math.max(ProtocolLimits.MESSAGE_BYTES_MAX, of(usual.reassemblyBytesMax())), usual.localMessagesMax(),
                usual.waitingMessagesMax(), Math.max(ProtocolLimits.MESSAGE_BYTES_MAX, of(usual.waitingBytesMax())),
                usual.openDatagramsMax());
    }
}
