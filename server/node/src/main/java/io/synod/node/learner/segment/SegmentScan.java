package io.synod.node.learner.segment;

import io.synod.node.learner.record.LogRecords;
import io.synod.storage.BlockFile;
import io.synod.storage.ResourceExhaustedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** The one way to find out what a file has: all its sound records, also those behind damage (rule G1). */
final class SegmentScan {

    /** No segment has more instances than bytes, so a head beyond this has matched its check by chance. */
    private static final long INSTANCES_MAX = 1 << 24;

    private final Path path;
    private final Places places;
    private long bytes;
    private long end = SegmentFormat.HEADER_BYTES;
    private long durableThrough;
    private boolean isFull;
    private boolean isMissing;
    private boolean hasFailedRead;
    private String damage = "";

    private SegmentScan(Path path, long first) {
        this.path = path;
        this.places = new Places(first);
    }

    /** Returns the scan of a file that does not exist. */
    static SegmentScan ofMissing(Path path, SegmentName name) {
        SegmentScan scan = new SegmentScan(path, name.first());
        scan.isMissing = true;
        scan.damage = path + " is missing";
        return scan;
    }

    /** @throws ResourceExhaustedException if the host keeps the file from being read */
    static SegmentScan of(Path path, SegmentFormat format, RecordInput.Source source, long bytes) throws IOException {
        SegmentScan scan = new SegmentScan(path, format.name().first());
        scan.bytes = bytes;
        scan.read(format, new RecordInput(format, scan.aroundBadBlocks(source), 0, Math.min(bytes, Integer.MAX_VALUE)));
        return scan;
    }

    /** Returns a source that gives zeros for the blocks that the disk does not give, and notes that. */
    RecordInput.Source aroundBadBlocks(RecordInput.Source source) {
        return (target, offset) -> {
            if (failureOf(source, target.duplicate(), offset).isEmpty()) {
                return;
            }
            for (int at = 0, count; at < target.limit(); at += count) {
                count = Math.min(target.limit() - at,
                        BlockFile.BLOCK_BYTES - (int) ((offset + at) % BlockFile.BLOCK_BYTES));
                String failure = failureOf(source, target.slice(at, count), offset + at);
                if (!failure.isEmpty()) {
                    target.put(at, new byte[count]);
                    hasFailedRead = true;
                    onDamage("cannot be read at offset " + (offset + at) + ": " + failure);
                }
            }
        };
    }

    private static String failureOf(RecordInput.Source source, ByteBuffer target, long offset)
            throws ResourceExhaustedException {
        try {
            source.read(target, offset);
            return "";
        } catch (ResourceExhaustedException e) {
            throw e;
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private void read(SegmentFormat format, RecordInput input) throws IOException {
        if (!input.has(0, format.header())) {
            onDamage("is damaged in its header");
        }
        for (long offset = SegmentFormat.HEADER_BYTES; offset < bytes && !isFull;) {
            RecordInput.Head head = input.headAt(offset);
            if (head == null || !take(head, input)) {
                onDamage("is damaged at offset " + offset);
            }
            offset = head == null ? offset + 1 : head.place().end();
        }
    }

    /** Returns whether a record is sound. */
    private boolean take(RecordInput.Head head, RecordInput input) throws IOException {
        Place place = head.place();
        if (head.instance() == SegmentFormat.TABLE) {
            isFull = place.end() + SegmentFormat.FOOTER_BYTES == bytes && input.isSound(place)
                    && input.has(place.end(), LogRecords.number(place.packed()));
            return isFull;
        }
        if (head.instance() <= places.last() || head.instance() - places.last() > INSTANCES_MAX) {
            return false;
        }
        durableThrough = head.followsDurable() ? head.instance() - 1 : durableThrough;
        if (!input.isSound(place)) {
            return false;
        }
        places.add(head.instance(), place);
        end = place.end();
        return true;
    }

    private void onDamage(String what) {
        damage = damage.isEmpty() ? path + " " + what : damage;
    }

    /** Notes damage that the file's bytes do not show. */
    SegmentScan with(String what) {
        onDamage(what);
        return this;
    }

    /** Returns the places of the sound records. */
    Places places() {
        return places;
    }

    /** Returns the size of the file. */
    long bytes() {
        return bytes;
    }

    /** Returns whether the file ends with a sound table. */
    boolean isFull() {
        return isFull;
    }

    /** Returns whether the file ends with a sound record of an instance, or with its header. */
    boolean endsWithRecord() {
        return end == bytes;
    }

    /** Returns an instance up to which the file proves that the log was durable; 0 if it proves nothing. */
    long durableThrough() {
        return durableThrough;
    }

    boolean isMissing() {
        return isMissing;
    }

    /** Returns whether the disk has failed to give bytes, which it may give at another time. */
    boolean hasFailedRead() {
        return hasFailedRead;
    }

    /** Returns the first damage, with the file's path; empty if there is none. */
    String damage() {
        return damage;
    }
}
