package io.synod.node.learner.index;

import io.synod.protocol.Bytes;
import io.synod.protocol.stream.StreamLimits;
import java.util.Arrays;
import java.util.Comparator;

/**
 * The names of streams that begin with a prefix and come after a name, in the order of their bytes.
 *
 * @param prefix empty for all names
 * @param after empty to begin with the first name
 */
public record NameRange(Bytes prefix, Bytes after) {

    /** Orders names by their unsigned bytes. */
    public static final Comparator<Bytes> ORDER = (one, other) -> {
        int shared = Math.min(one.length(), other.length());
        for (int i = 0; i < shared; i++) {
            if (one.at(i) != other.at(i)) {
                return Byte.compareUnsigned(one.at(i), other.at(i));
            }
        }
        return one.length() - other.length();
    };

    /** Returns the least bytes that a name of this range may have. No name contains the byte 0. */
    Bytes start() {
        byte[] following = Arrays.copyOf(after.toByteArray(), after.length() + 1);
        following[after.length()] = 1;
        return ORDER.compare(prefix, Bytes.wrap(following)) > 0 ? prefix : Bytes.wrap(following);
    }

    /** Returns whether a name from {@link #start} on is still in this range. */
    boolean reaches(Bytes name) {
        return name.length() >= prefix.length() && name.slice(0, prefix.length()).equals(prefix);
    }

    /**
     * Returns whether bytes are a name that a reader can ask for. The log does not judge names, so a writer that
     * encodes its values by hand can store other bytes.
     */
    static boolean isName(Bytes name) {
        try {
            return StreamLimits.stream(name.utf8()).equals(name);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
