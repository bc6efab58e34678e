package io.synod.cli.transfer;

import io.synod.internal.Failure;
import io.synod.internal.read.LogFeed;
import io.synod.internal.read.LogPages;
import io.synod.internal.read.ReadResult;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.LearnerFault;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import io.synod.read.ReadStart;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values of an input in the log as it is now. A value is looked up in the first of its streams by name, which
 * is read once, before the import writes such a value. So an import never finds what it has written itself. One thread
 * uses it.
 */
final class HeldValues {

    /** With more streams than this, one read of the whole log replaces the reads of single streams. */
    static final int SINGLE_READS_MAX = 200;

    /** Reads the log. */
    @FunctionalInterface
    interface Reader {
        /** Gives all that is retained of some streams, or of the whole log if there are none. */
        ReadResult read(List<String> streams, LogFeed.Consumer consumer) throws InterruptedException;
    }

    /** What the log says about a value. */
    enum Finding {
        HELD,
        /** The log lacks the value, and an erasure may be the cause. An erased value leaves nothing to compare. */
        MAYBE_ERASED,
        ABSENT,
        /** The token may not read the value's stream, or the log has lost a range. */
        UNREADABLE
    }

    private record Part(Fingerprints values, Set<String> erasedStreams, boolean isReadable) {}

    private final Reader reader;
    private final Map<String, Part> byStream = new HashMap<>();
    private @Nullable Part whole;
    private long firstInstance = Long.MAX_VALUE;
    private boolean isComplete = true;
    private String problem = "";

    HeldValues(Reader reader) {
        this.reader = reader;
    }

    /** Prefers a learner that has dropped nothing, since one with a small disk holds less than the cluster. */
    static HeldValues at(Learners learners) {
        return new HeldValues((streams, consumer) -> {
            LogPages pages = new LogPages(learners, streams);
            try {
                return pages.readWhole(consumer);
            } catch (Failure.LogGone _) {
                consumer.dropped();
                return pages.read(LogId.UNKNOWN, ReadStart.Edge.EARLIEST, consumer);
            }
        });
    }

    /** Looks for a value. Each value of the log is found only once, so equal lines count as different events. */
    Finding take(AtomicAppend.Value value) throws InterruptedException {
        String stream = streamOf(value.labels());
        Part part = partOf(stream);
        if (!part.isReadable) {
            return Finding.UNREADABLE;
        }
        if (part.values.take(Fingerprints.of(value.labels(), value.bytes()))) {
            return Finding.HELD;
        }
        return part.erasedStreams.contains(stream) ? Finding.MAYBE_ERASED : Finding.ABSENT;
    }

    private static String streamOf(Labels labels) {
        return labels.streams().isEmpty() ? "" : Collections.min(labels.streams());
    }

    private Part partOf(String stream) throws InterruptedException {
        Part part = byStream.get(stream);
        if (part != null) {
            return part;
        }
        if (whole == null && (stream.isEmpty() || byStream.size() >= SINGLE_READS_MAX)) {
            whole = read(List.of());
        }
        if (whole != null && (whole.isReadable || stream.isEmpty())) {
            return whole;
        }
        part = read(List.of(stream));
        byStream.put(stream, part);
        return part;
    }

    private Part read(List<String> streams) throws InterruptedException {
        Scan found = new Scan();
        try {
            ReadResult result = reader.read(streams, found);
            isComplete &= result.isComplete();
            if (result.hasOmittedErased()) {
                found.erasedStreams.addAll(streams);
            }
            return new Part(new Fingerprints(found.values.build()), Set.copyOf(found.erasedStreams), true);
        } catch (Failure e) {
            if (!isLasting(e)) {
                throw e;
            }
            problem = String.valueOf(e.getMessage());
            return new Part(new Fingerprints(LongStream.empty()), Set.of(), false);
        }
    }

    /** A passing failure must end the import, since a later run can still compare. */
    private static boolean isLasting(Failure failure) {
        return failure instanceof Failure.Denied || failure instanceof Failure.LogGone
                || (failure.getCause() instanceof LearnerException why && why.kind() == LearnerFault.Kind.FORBIDDEN);
    }

    /** Returns an instance before which no value was found. */
    long firstInstance() {
        return firstInstance;
    }

    /** Returns whether retention has dropped nothing of what was read. */
    boolean isComplete() {
        return isComplete;
    }

    /** Says why a value was {@link Finding#UNREADABLE}. */
    String problem() {
        return problem;
    }

    private final class Scan implements LogFeed.Consumer {

        private final Set<String> erasedStreams = new HashSet<>();
        private LongStream.Builder values = LongStream.builder();

        @Override
        public void value(long instance, int index, ByteBuffer value) {
            add(instance, Labels.NONE, Bytes.read(value, value.remaining()));
        }

        @Override
        public void labeled(long instance, int index, LabeledValue value) {
            if (value.isErased()) {
                erasedStreams.addAll(value.labels().streams());
            } else {
                add(instance, value.labels(), value.value());
            }
        }

        private void add(long instance, Labels labels, Bytes value) {
            try {
                values.add(Fingerprints.of(labels, value));
                firstInstance = Math.min(firstInstance, instance);
            } catch (IllegalArgumentException _) {
                // A writer of datagrams can store labels beyond the limits. No line of an input equals such a value.
            }
        }

        @Override
        public void dropped() {
            values = LongStream.builder();
        }
    }
}
