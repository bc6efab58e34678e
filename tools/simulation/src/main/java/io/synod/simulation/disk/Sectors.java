package io.synod.simulation.disk;

import io.synod.simulation.random.SeededRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The bytes that the disk has of one file, and the writes that have not reached it. Until a sync, each overwritten
 * sector may be left out, or be written in part. A file that grows keeps a prefix of what was added.
 */
final class Sectors {

    private static final int SECTOR_BYTES = 512;
    private static final byte[] ZEROS = new byte[SECTOR_BYTES];

    private sealed interface Change {}

    private record Write(int position, byte[] bytes) implements Change {}

    private record Truncation(int size) implements Change {}

    private final List<Change> unsynced = new ArrayList<>();
    /** The sectors, which never change. Those of zeros are all the same array, since most of a commit is padding. */
    private byte[][] sectors = {};
    /** What each sector was before it was last written. */
    private byte[][] former = {};
    private int length;
    private int cachedLength;

    /** Returns the length that the system shows. */
    int cachedLength() {
        return cachedLength;
    }

    void write(int position, byte[] written) {
        unsynced.add(new Write(position, written));
        cachedLength = Math.max(cachedLength, position + written.length);
    }

    void truncate(int size) {
        if (size < cachedLength) {
            unsynced.add(new Truncation(size));
            cachedLength = size;
        }
    }

    void sync() {
        for (Change change : unsynced) {
            switch (change) {
                case Write write -> put(write, 0, write.bytes().length);
                case Truncation(int size) -> cut(size);
            }
        }
        unsynced.clear();
    }

    /**
     * Keeps a random part of the unsynced writes, and forgets the rest. After a failed sync, Linux forgets them too,
     * though its cache still shows them.
     */
    void syncSome(SeededRandom random) {
        // One draw serves all that is added, since a lock file has the id of the real process, of any length.
        double share = random.pick(0.0, random.nextDouble(), 1.0);
        SeededRandom tearing = random.fork("sectors " + share);
        int added = (int) (share * unsynced.stream().mapToInt(change -> change instanceof Write write
                ? write.bytes().length : 0).sum());
        for (Change change : unsynced) {
            switch (change) {
                case Write write -> {
                    int overwritten = Math.clamp(length - write.position(), 0, write.bytes().length);
                    tear(write, overwritten, share, tearing);
                    int grown = Math.min(write.bytes().length - overwritten, added);
                    put(write, overwritten, grown);
                    added -= grown;
                }
                case Truncation(int size) -> cut(share > 0 ? size : length);
            }
        }
        unsynced.clear();
    }

    private void tear(Write write, int overwritten, double share, SeededRandom random) {
        for (int from = 0; from < overwritten;) {
            int count = Math.min(SECTOR_BYTES - (write.position() + from) % SECTOR_BYTES, overwritten - from);
            if (random.chance(share)) {
                put(write, from, count);
            } else if (random.chance(share)) {
                put(write, from, random.between(0, count));
            }
            from += count;
        }
    }

    private void put(Write write, int from, int count) {
        put(write.position() + from, write.bytes(), from, count);
    }

    private void put(int position, byte[] bytes, int from, int count) {
        for (int done = 0; done < count;) {
            int at = position + done;
            int part = Math.min(count - done, SECTOR_BYTES - at % SECTOR_BYTES);
            int index = at / SECTOR_BYTES;
            grow(index + 1);
            former[index] = sectors[index];
            if (part == SECTOR_BYTES && Arrays.equals(bytes, from + done, from + done + part, ZEROS, 0, part)) {
                sectors[index] = ZEROS;
            } else {
                sectors[index] = sectors[index].clone();
                System.arraycopy(bytes, from + done, sectors[index], at % SECTOR_BYTES, part);
            }
            done += part;
            length = Math.max(length, at + part);
        }
    }

    private void grow(int count) {
        int before = sectors.length;
        if (count > before) {
            sectors = Arrays.copyOf(sectors, Math.max(count, 2 * before));
            former = Arrays.copyOf(former, sectors.length);
            Arrays.fill(sectors, before, sectors.length, ZEROS);
            Arrays.fill(former, before, sectors.length, ZEROS);
        }
    }

    private void cut(int size) {
        if (size < length) {
            put(size, new byte[length - size], 0, length - size);
            length = size;
        }
    }

    void flip(int position, int bit) {
        byte flipped = (byte) (sectors[position / SECTOR_BYTES][position % SECTOR_BYTES] ^ 1 << bit);
        put(position, new byte[] {flipped}, 0, 1);
    }

    /** Takes back the last write of some whole sectors, as if the disk had acknowledged and lost it. */
    void revert(int position, int count) {
        System.arraycopy(former, position / SECTOR_BYTES, sectors, position / SECTOR_BYTES, count / SECTOR_BYTES);
    }

    byte[] durable() {
        byte[] bytes = new byte[length];
        for (int at = 0; at < length; at += SECTOR_BYTES) {
            System.arraycopy(sectors[at / SECTOR_BYTES], 0, bytes, at, Math.min(SECTOR_BYTES, length - at));
        }
        return bytes;
    }

    /** Returns the file of the next boot, which a channel of the former boot cannot reach. */
    Sectors rebooted() {
        Sectors next = new Sectors();
        next.sectors = sectors.clone();
        next.former = former.clone();
        next.length = length;
        next.cachedLength = length;
        return next;
    }
}
