package io.synod.node.acceptor.wal;

import io.synod.acceptor.state.AcceptorProgress;
import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.MembershipBytes;
import io.synod.protocol.membership.Memberships;
import io.synod.storage.StoreIdentity;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Encodes all of an acceptor's state but its batches. The bytes mostly fit into a commit's padding, so each commit has
 * them, and a start takes them from the last one (rule A3). Not thread-safe.
 */
final class SmallState {

    static final int BALLOT_BYTES = 2 * Long.BYTES + Integer.BYTES;

    private static final int ID_BYTES = 2 * Long.BYTES;
    private static final int FIXED_BYTES = Integer.BYTES + ID_BYTES + 3 * Long.BYTES + BALLOT_BYTES + 2 * Byte.BYTES;

    /** The checksum of the store's identity, by which a changed {@code identity.properties} is noticed. */
    private final int owner;
    /** Memberships rarely change, and encoding them takes longer than the rest of a commit. */
    private @Nullable Memberships encoded;
    private byte[] memberships = {};

    SmallState(StoreIdentity identity) {
        CRC32C checksum = new CRC32C();
        checksum.update(identity.cluster().getBytes(StandardCharsets.UTF_8));
        checksum.update(put(ByteBuffer.allocate(Integer.BYTES + ID_BYTES).putInt(identity.id()), identity.storageId())
                .flip());
        owner = (int) checksum.getValue();
    }

    @SuppressWarnings("ReferenceEquality") // equal memberships are merely encoded once more
    byte[] encode(AcceptorProgress state) {
        Memberships known = state.memberships();
        if (known != null && known != encoded) {
            memberships = MembershipBytes.of(known);
            encoded = known;
        }
        List<StorageId> noted = state.noted();
        ByteBuffer out = ByteBuffer.allocate(FIXED_BYTES + noted.size() * ID_BYTES + memberships.length).putInt(owner);
        put(out, state.storageId()).putLong(state.logId().value()).putLong(state.trimPoint())
                .putLong(state.watermark());
        put(out, state.promised()).put((byte) (state.rejoins() ? 1 : 0)).put((byte) noted.size());
        noted.forEach(id -> put(out, id));
        return out.put(memberships).array();
    }

    /** @throws RuntimeException if the bytes are no state of this store; the message says why */
    AcceptorRecovery decode(byte[] state) {
        ByteBuffer in = ByteBuffer.wrap(state);
        if (in.getInt() != owner) {
            throw new IllegalArgumentException("it belongs to another store than identity.properties says");
        }
        StorageId storageId = readId(in);
        LogId log = new LogId(in.getLong());
        long trimPoint = in.getLong();
        if (trimPoint < 0) {
            throw new IllegalArgumentException("its trim point is " + trimPoint);
        }
        long watermark = in.getLong();
        Ballot promised = readBallot(in);
        boolean rejoins = in.get() != 0;
        List<StorageId> noted = new ArrayList<>();
        for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
            noted.add(readId(in));
        }
        Memberships known = in.hasRemaining() ? readMemberships(in) : null;
        return new AcceptorRecovery(storageId, noted, log, promised, trimPoint, List.of(), rejoins, watermark, known);
    }

    private static Memberships readMemberships(ByteBuffer in) {
        Memberships known = MembershipBytes.readMemberships(in);
        if (known == null) {
            throw new IllegalArgumentException("its record of the cluster's members is wrong");
        }
        return known;
    }

    private static ByteBuffer put(ByteBuffer out, StorageId id) {
        return out.putLong(id.generation()).putLong(id.random());
    }

    private static StorageId readId(ByteBuffer in) {
        return new StorageId(in.getLong(), in.getLong());
    }

    static ByteBuffer put(ByteBuffer out, Ballot ballot) {
        return out.putLong(ballot.round()).putInt(ballot.proposerId()).putLong(ballot.incarnation());
    }

    static Ballot readBallot(ByteBuffer in) {
        return new Ballot(in.getLong(), in.getInt(), in.getLong());
    }
}
