package io.synod.node.oldstore;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.MembershipBytes;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.AcceptedEntry;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds an acceptor's state from the records of its store. Numbers are big-endian, and sizes are in bytes.
 *
 * <table>
 * <caption>Records</caption>
 * <tr><th>key</th><th>value</th></tr>
 * <tr><td>{@code promised}</td><td>the highest ballot promised or accepted at: round 8, proposer 4, incarnation
 *     8</td></tr>
 * <tr><td>{@code log}</td><td>the log that was formed or joined, 8</td></tr>
 * <tr><td>{@code renewed}</td><td>the storage id that replaces the identity's after an order to rejoin: generation 8,
 * random 8</td></tr>
 * <tr><td>{@code admitted}</td><td>only from earlier builds: the rejoin was admitted; a ballot 20, a log 8</td></tr>
 * <tr><td>{@code watermark}</td><td>an instance up to which the log is decided, 8</td></tr>
 * <tr><td>{@code memberships}</td><td>the cluster's members ({@link MembershipBytes})</td></tr>
 * <tr><td>{@code trim}</td><td>the trim point, 8</td></tr>
 * <tr><td>{@code noted/} and an acceptor's id, 4</td><td>that acceptor's storage id: generation 8, random 8</td></tr>
 * <tr><td>(of the other column family) instance, 8</td><td>ballot 20, value</td></tr>
 * </table>
 */
final class StateRecords {

    private static final byte[] PROMISED = name("promised");
    static final byte[] LOG = name("log");
    static final byte[] TRIM = name("trim");
    private static final byte[] WATERMARK = name("watermark");
    static final byte[] MEMBERSHIPS = name("memberships");
    static final byte[] RENEWED = name("renewed");

    static final int BALLOT_BYTES = 2 * Long.BYTES + Integer.BYTES;

    private static final byte[] ADMITTED = name("admitted");
    private static final byte[] NOTED = name("noted/");

    private final List<StorageId> noted = new ArrayList<>();
    private Ballot promised = Ballot.NONE;
    private LogId logId = LogId.UNKNOWN;
    private long trimPoint;
    private long watermark;
    private @Nullable Memberships memberships;
    private StorageId renewed = StorageId.UNKNOWN;
    private boolean admitted;

    private static byte[] name(String name) {
        return name.getBytes(StandardCharsets.US_ASCII);
    }

    /** Adds a record of the state. */
    void add(byte[] key, byte[] value) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(value);
        try {
            if (Arrays.equals(key, PROMISED)) {
                promised = readBallot(buffer);
            } else if (Arrays.equals(key, LOG)) {
                logId = new LogId(buffer.getLong());
            } else if (Arrays.equals(key, TRIM)) {
                trimPoint = buffer.getLong();
            } else if (Arrays.equals(key, WATERMARK)) {
                watermark = buffer.getLong();
            } else if (Arrays.equals(key, MEMBERSHIPS)) {
                memberships = MembershipBytes.readMemberships(buffer);
                if (memberships == null) {
                    throw new IOException("its record of the cluster's members cannot be understood");
                }
            } else if (Arrays.equals(key, RENEWED)) {
                renewed = new StorageId(buffer.getLong(), buffer.getLong());
            } else if (Arrays.equals(key, ADMITTED)) {
                admitted = true;
            } else if (key.length == NOTED.length + Integer.BYTES && ByteBuffer.wrap(key).slice(0, NOTED.length).equals(
                    ByteBuffer.wrap(NOTED))) {
                note(ByteBuffer.wrap(key).getInt(NOTED.length), new StorageId(buffer.getLong(), buffer.getLong()));
            } else {
                throw new IOException("it holds a record of unknown name '" + new String(key, StandardCharsets.UTF_8)
                        + "', which a later version may have written");
            }
        } catch (BufferUnderflowException e) {
            throw new IOException("its record '" + new String(key, StandardCharsets.UTF_8) + "' is too short", e);
        }
    }

    private void note(int acceptorId, StorageId id) {
        while (noted.size() <= acceptorId) {
            noted.add(StorageId.UNKNOWN);
        }
        noted.set(acceptorId, id);
    }

    /** Reads an accepted instance. */
    static AcceptedEntry accepted(byte[] key, byte[] value) throws IOException {
        if (key.length != Long.BYTES || value.length < BALLOT_BYTES) {
            throw new IOException("it holds a record of an instance that is too short");
        }
        return new AcceptedEntry(ByteBuffer.wrap(key).getLong(), readBallot(ByteBuffer.wrap(value)),
                Bytes.wrap(value, BALLOT_BYTES, value.length - BALLOT_BYTES));
    }

    private static Ballot readBallot(ByteBuffer buffer) {
        return new Ballot(buffer.getLong(), buffer.getInt(), buffer.getLong());
    }

    /** Returns the state that was read, without the accepted batches. */
    AcceptorRecovery recovery(StorageId ownStorageId) {
        StorageId storageId = renewed.isKnown() ? renewed : ownStorageId;
        return new AcceptorRecovery(storageId, noted, logId, promised, trimPoint, List.of(),
                renewed.isKnown() && !logId.isKnown(), watermark,
                memberships);
    }

    /**
     * Returns whether an earlier build began to rejoin with this store, under a storage id of a later generation, and
     * did not complete the rejoin. The members that formed the log would count such a store, though it lacks their
     * decisions.
     */
    boolean isInEarlierRejoin() {
        return renewed.generation() > 1 && !(logId.isKnown() && (admitted || areFirstMembersDone()));
    }

    /** Returns whether a change of members has named the store, and all instances of the first members are trimmed. */
    private boolean areFirstMembersDone() {
        Memberships known = memberships;
        return known != null && (known.number() > 2 || known.number() == 2 && trimPoint >= known.start() - 1);
    }
}
