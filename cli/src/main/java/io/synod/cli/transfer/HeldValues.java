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
 * is read once. One thread uses it.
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
        /** The log has the value's id, with the same content. */
        HELD,
        /** The value has no id, and the log has an equal one. */
        EQUAL,
        /** The log has the value's id with another content. */
        CHANGED,
        /** The log lacks the value, and an erasure may be the cause. An erased value leaves nothing to compare. */
        MAYBE_ERASED,
        /** The log lacks the value, and retention may be the cause. */
        MAYBE_DROPPED,
        /** The log has never had the value. */
        ABSENT,
        /** The token may not read the value's stream, or the log has lost a range. */
        UNREADABLE
    }

    /** @param erasedStreams the streams that have lost a value by the erasure of any stream */
    private record Part(Fingerprints values, Fingerprints ids, Set<String> erasedStreams, boolean isReadable,
            boolean isComplete) {}

    private final Reader reader;
    private final Set<String> erasures;
    private final Map<String, Boolean> isCutByStream = new HashMap<>();
    private final Map<String, Part> byStream = new HashMap<>();
    private @Nullable Part whole;
    private long firstInstance = Long.MAX_VALUE;
    private boolean isComplete = true;
    private String problem = "";

    /** @param erasures the streams that the log has an erasure of */
    HeldValues(Reader reader, Set<String> erasures) {
        this.reader = reader;
        this.erasures = erasures;
    }

    /** Prefers a learner that has dropped nothing, since one with a small disk holds less than the cluster. */
    static HeldValues at(Learners learners, Set<String> erasures) {
        return new HeldValues((streams, consumer) -> {
            LogPages pages = new LogPages(learners, streams);
            try {
                return pages.readWhole(consumer);
            } catch (Failure.LogGone _) {
                consumer.dropped();
                return pages.read(LogId.UNKNOWN, ReadStart.Edge.EARLIEST, consumer);
            }
        }, erasures);
    }

    /** Looks for a value. Each value of the log is found only once, so equal lines count as different events. */
    Finding take(AtomicAppend.Value value) throws InterruptedException {
        Labels labels = value.labels();
        Part part = partOf(streamOf(labels));
        if (!part.isReadable) {
            return Finding.UNREADABLE;
        }
        if (!part.values.isEmpty()) {
            boolean isIdHeld = Fingerprints.hasId(labels) && part.ids.take(Fingerprints.ofId(labels));
            if (part.values.take(Fingerprints.of(labels, value.bytes()))) {
                return Fingerprints.hasId(labels) ? Finding.HELD : Finding.EQUAL;
            }
            if (isIdHeld) {
                return Finding.CHANGED;
            }
        }
        if (mayBeErased(labels.streams())) {
            return Finding.MAYBE_ERASED;
        }
        return !part.isComplete && mayBeDropped(labels.streams()) ? Finding.MAYBE_DROPPED : Finding.ABSENT;
    }

    /**
     * The list of erasures may be stale, so the reads count too. An erased value is missing in each of its streams. So
     * the erasure of one person leaves no doubt about another, although the two may share a stream.
     */
    private boolean mayBeErased(List<String> streams) throws InterruptedException {
        if (!Collections.disjoint(erasures, streams)) {
            return true;
        }
        for (String stream : streams.stream().sorted().toList()) {
            Part part = partOf(stream);
            if (part.isReadable && !part.erasedStreams.contains(stream)) {
                return false;
            }
        }
        return !streams.isEmpty();
    }

    /** A read of the whole log does not tell which streams retention has cut, so each stream is asked for. */
    private boolean mayBeDropped(List<String> streams) throws InterruptedException {
        for (String stream : streams) {
            Boolean isCut = isCutByStream.get(stream);
            if (isCut == null) {
                Part part = byStream.get(stream);
                isCut = !(part == null ? read(List.of(stream)) : part).isComplete;
                isCutByStream.put(stream, isCut);
            }
            if (!isCut) {
                return false;
            }
        }
        return true;
    }

    /** Returns a stream that is to blame for the finding {@link Finding#MAYBE_ERASED}. */
    String erasedAmong(Labels labels) {
        return labels.streams().stream().filter(erasures::contains).findFirst().orElseGet(() -> streamOf(labels));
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
            return new Part(new Fingerprints(found.values.build()), new Fingerprints(found.ids.build()),
                    Set.copyOf(found.erasedStreams), true, result.isComplete());
        } catch (Failure e) {
            if (!isLasting(e)) {
                throw e;
            }
            problem = String.valueOf(e.getMessage());
            return new Part(new Fingerprints(LongStream.empty()), new Fingerprints(LongStream.empty()), Set.of(), false,
                    false);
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
        private LongStream.Builder ids = LongStream.builder();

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
                if (Fingerprints.hasId(labels)) {
                    ids.add(Fingerprints.ofId(labels));
                }
                firstInstance = Math.min(firstInstance, instance);
            } catch (IllegalArgumentException _) {
                // A writer of datagrams can store labels beyond the limits. No line of an input equals such a value.
            }
        }

        @Override
        public void dropped() {
            values = LongStream.builder();
            ids = LongStream.builder();
        }
    }
}
