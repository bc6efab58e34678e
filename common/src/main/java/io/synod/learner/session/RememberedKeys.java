package io.synod.learner.session;

import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.QuotedKey;
import io.synod.protocol.stream.AtomicAppend;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The idempotency keys of delivered values, from all sessions, with the position of each value. Like a session, a key
 * expires when no entry has named it for more than {@link SessionLimits#expiryInstances} instances. When the table is
 * full, the least recently used key is forgotten, and {@link #forgotten()} counts it. The table depends only on the log
 * (rule S8).
 */
public final class RememberedKeys {

    private static final Digest STAND_IN = Digest.of(AtomicAppend.STAND_IN_KEY);

    /** A key, and the value that was delivered under it. */
    public static final class Remembered {
        public final Digest key;
        public final Digest value;
        public final long instance;
        public final int index;

        /** The instance in which an entry last named the key. */
        public long used;

        public Remembered(Digest key, Digest value, long instance, int index, long used) {
            this.key = key;
            this.value = value;
            this.instance = instance;
            this.index = index;
            this.used = used;
        }
    }

    /** The keys, least recently used first. */
    private final LinkedHashMap<Digest, Remembered> keys = new LinkedHashMap<>();

    private long forgotten;

    RememberedKeys() {}

    /** Restores the keys of a snapshot. The list must begin with the least recently used key. */
    public RememberedKeys(List<Remembered> remembered) {
        for (Remembered one : remembered) {
            keys.put(one.key, one);
        }
    }

    public int size() {
        return keys.size();
    }

    /** The keys, least recently used first. */
    public Collection<Remembered> all() {
        return keys.values();
    }

    /** How many keys were forgotten before they expired, because the table was full. */
    public long forgotten() {
        return forgotten;
    }

    public @Nullable Remembered find(Digest key) {
        return keys.get(key);
    }

    /**
     * Returns the digest of an entry's key, without quotes. The log may hold an earlier value whose key was stored with
     * its quotes (see {@link QuotedKey}), and duplicates of that value must be recognized too. So if the entry's key
     * came in quotes and the unquoted key is unknown, this method also looks up the quoted form. If it finds a record,
     * it moves the record to the unquoted key and marks it as used in this instance.
     */
    Digest named(Bytes key, long instance) {
        Digest bare = key.equals(AtomicAppend.STAND_IN_KEY) ? STAND_IN : QuotedKey.digest(key);
        if (QuotedKey.isMarked(key) && !keys.containsKey(bare)) {
            Remembered quoted = keys.remove(Digest.of(QuotedKey.quoted(key)));
            if (quoted != null) {
                keys.putLast(bare, new Remembered(bare, quoted.value, quoted.instance, quoted.index, instance));
            }
        }
        return bare;
    }

    /** Forgets the keys that have expired by the given instance. */
    void expire(long instance, SessionLimits limits) {
        Map.Entry<Digest, Remembered> longest = keys.firstEntry();
        while (longest != null && instance - longest.getValue().used > limits.expiryInstances()) {
            keys.pollFirstEntry();
            longest = keys.firstEntry();
        }
    }

    /** Marks a remembered key as used, because an entry of this instance names it. */
    void use(Remembered known, long instance) {
        known.used = instance;
        keys.putLast(known.key, known);
    }

    /**
     * Remembers the key of a value that is delivered.
     *
     * @return whether another key had to be forgotten to make room
     */
    boolean remember(Remembered delivered, SessionLimits limits) {
        boolean full = keys.size() >= limits.keysMax();
        if (full) {
            keys.pollFirstEntry();
            forgotten++;
        }
        keys.putLast(delivered.key, delivered);
        return full;
    }
}
