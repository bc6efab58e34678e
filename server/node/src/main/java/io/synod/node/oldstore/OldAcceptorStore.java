package io.synod.node.oldstore;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.logging.Logger;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.storage.StoreDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * An acceptor's store of format 1 or 2. One column family has a record for each accepted instance, and another has the
 * rest of the state ({@link StateRecords}).
 */
public final class OldAcceptorStore implements OldVotes {

    private static final Logger log = Logger.of(OldAcceptorStore.class);
    private static final int STEP_BYTES = 1 << 20;

    private final OldEngine engine;
    private final AcceptorRecovery state;
    private final boolean keepsBatches;
    private long bytes;

    private OldAcceptorStore(OldEngine engine, AcceptorRecovery state, boolean keepsBatches) {
        this.engine = engine;
        this.state = state;
        this.keepsBatches = keepsBatches;
    }

    /**
     * Opens a store, and checks all of it. A note of a failed commit is no obstacle: that commit was never reported,
     * and the conversion writes whatever RocksDB shows of it anew, before the acceptor reports it.
     *
     * @param renewed the storage id for a store that was left in the middle of a rejoin
     * @throws io.synod.storage.StoreUnusableException if the store has lost a commit, or cannot be read
     */
    public static OldVotes open(StoreDirectory directory, StorageId renewed) throws IOException {
        directory.loadNativeCode();
        OldFiles files = new OldFiles(directory.file(""));
        OldEngine engine = null;
        try {
            files.requireNoNoteOfDamage();
            engine = OldEngine.open(files.engine(), directory.identity(), List.of("accepted"));
            StateRecords records = new StateRecords();
            for (Map.Entry<Bytes, Bytes> record : engine.state().entrySet()) {
                records.add(record.getKey().toByteArray(), record.getValue().toByteArray());
            }
            engine.requireAllCommits();
            OldAcceptorStore store = records.isInEarlierRejoin() ? rejoining(files, engine, renewed)
                    : new OldAcceptorStore(engine, records.recovery(directory.identity().storageId()), true);
            store.checkBatches();
            engine = null;
            return store;
        } catch (IOException | IllegalStateException e) {
            throw directory.damaged(String.valueOf(e.getMessage()), e);
        } finally {
            if (engine != null) {
                engine.close();
            }
        }
    }

    /** The other acceptors see the same store lost once more, which their quorums tolerate. */
    private static OldAcceptorStore rejoining(OldFiles files, OldEngine engine, StorageId renewed) {
        log.info("An earlier version left {} in the middle of a rejoin: the store rejoins anew, as {}",
                files.engine(), renewed);
        return new OldAcceptorStore(engine,
                new AcceptorRecovery(renewed, List.of(), LogId.UNKNOWN, Ballot.NONE, 0, List.of(), true, 0, null),
                false);
    }

    private void checkBatches() throws IOException {
        long last = state.trimPoint();
        for (var batches = readAfter(last, STEP_BYTES); !batches.isEmpty(); batches = readAfter(last, STEP_BYTES)) {
            for (AcceptedEntry batch : batches) {
                state.requireAcceptable(batch.instance(), batch.ballot(), last);
                bytes += bytesOf(batch);
                last = batch.instance();
            }
        }
    }

    private static long bytesOf(AcceptedEntry batch) {
        return Long.BYTES + StateRecords.BALLOT_BYTES + (long) batch.value().length();
    }

    @Override
    public AcceptorRecovery state() {
        return state;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public List<AcceptedEntry> readAfter(long instance, int bytesMax) throws IOException {
        List<AcceptedEntry> batches = new ArrayList<>();
        try (ReadOptions once = new ReadOptions().setFillCache(false);
                RocksIterator iterator = engine.db().newIterator(engine.family(1), once)) {
            iterator.seek(ByteBuffer.allocate(Long.BYTES).putLong(instance + 1).array());
            for (long read = 0; keepsBatches && iterator.isValid() && read < bytesMax; iterator.next()) {
                batches.add(StateRecords.accepted(iterator.key(), iterator.value()));
                read += bytesOf(batches.getLast());
            }
            iterator.status();
        } catch (RocksDBException e) {
            throw OldEngine.failed("cannot be read", e);
        }
        return batches;
    }

    @Override
    public void close() {
        engine.close();
    }
}
