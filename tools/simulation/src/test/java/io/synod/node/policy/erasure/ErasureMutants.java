package io.synod.node.policy.erasure;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.RewrittenBatch;
import io.synod.simulation.node.Roles;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Learners' services that erase wrongly on purpose, each at one point. */
public final class ErasureMutants {

    /** A head has an entry's header and a checksum, and then an ordinal before the first digest. */
    private static final int DIGESTS_AT = 5 + Long.BYTES + Integer.BYTES;

    private ErasureMutants() {}

    private static Roles with(ErasureRules rules) {
        return new Roles() {
            @Override
            public Erasures erasures(Map<Bytes, LogPosition> ends) {
                return new Erasures(ends, rules);
            }
        };
    }

    /** It also erases the first value that must stay. */
    public static Roles erasesOneValueTooMany() {
        return with(new ErasureRules() {
            @Override
            boolean reaches(LogPosition before, LogPosition position) {
                return !before.isBefore(position);
            }
        });
    }

    /** It ignores the index, so it spares the values of the last instance. */
    public static Roles erasesWholeInstancesOnly() {
        return with(new ErasureRules() {
            @Override
            boolean reaches(LogPosition before, LogPosition position) {
                return position.instance() < before.instance();
            }
        });
    }

    /** It erases a value only through the first of its streams. */
    public static Roles looksAtTheFirstStreamOnly() {
        return with(new ErasureRules() {
            @Override
            List<Bytes> streamsThatErase(List<Bytes> streams) {
                return streams.stream().limit(1).toList();
            }
        });
    }

    /** It leaves duplicates and the values of failed appends. */
    public static Roles keepsUndeliveredCopies() {
        return with(new ErasureRules() {
            @Override
            boolean erasesUndelivered() {
                return false;
            }
        });
    }

    /** It erases the copy from which a replay takes a value that had to wait for its turn. */
    public static Roles erasesWhatAReplayNeeds() {
        return with(new ErasureRules() {
            @Override
            boolean sparesBuffered() {
                return false;
            }
        });
    }

    /** It keeps a rewritten batch without its head. */
    public static Roles dropsTheHead() {
        return with(new ErasureRules() {
            @Override
            Bytes kept(Bytes rewritten) {
                return RewrittenBatch.entriesOf(rewritten);
            }
        });
    }

    /** It keeps zeros in place of the digest of a batch's first keyed value. */
    public static Roles losesADigest() {
        return with(new ErasureRules() {
            @Override
            Bytes kept(Bytes rewritten) {
                byte[] bytes = rewritten.toByteArray();
                if (!RewrittenBatch.digestsOf(rewritten).isEmpty()) {
                    Arrays.fill(bytes, DIGESTS_AT, DIGESTS_AT + 2 * Long.BYTES, (byte) 0);
                }
                return Bytes.wrap(bytes);
            }
        });
    }
}
