package io.synod.node.oldstore;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.logging.Logger;
import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.storage.CommitMarks;
import io.synod.storage.RocksEngine;
import io.synod.storage.StoreDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * An acceptor's store of format 1 or 2. One column family has a record for each accepted instance, and another has the
 * rest of the state ({@link StateRecords}).
 */
public final class OldAcceptorStore implements OldVotes {

    private static final Logger log = Logger.of(OldAcceptorStore.class);
    private static final byte[] ACCEPTED = {'a', 'c', 'c', 'e', 'p', 't', 'e', 'd'};
    private static final int STEP_BYTES = 1 << 20;

    private final RocksEngine engine;
    private final AcceptorRecovery state;
    private final boolean keepsBatches;
    private long bytes;

    private OldAcceptorStore(RocksEngine engine, AcceptorRecovery state, boolean keepsBatches) {
        this.engine = engine;
        this.state = state;
        this.keepsBatches = keepsBatches;
    }

    /**
     * Opens a store, and checks all of it.
     *
     * @param renewed the storage id for a store that was left in the middle of a rejoin
     * @throws io.synod.storage.StoreUnusableException if the store has lost a commit, or cannot be read
     */
    public static OldVotes open(StoreDirectory directory, StorageId renewed) throws IOException {
        directory.loadNativeCode();
        RocksEngine engine = null;
        try {
            CommitMarks marks = CommitMarks.below(directory.engine(), directory.identity().tag());
            engine = RocksEngine.openToRead(directory.engine(), directory.identity(), ACCEPTED);
            StateRecords records = readState(engine);
            directory.requireAllRecovered(records.commit(), directory.findReached(marks), marks);
            directory.requireNoGap(records.commit(), marks);
            OldAcceptorStore store = records.isInEarlierRejoin() ? rejoining(engine, renewed)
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
    private static OldAcceptorStore rejoining(RocksEngine engine, StorageId renewed) {
        log.info("An earlier version left {} in the middle of a rejoin: the store rejoins anew, as {}",
                engine.directory(), renewed);
        return new OldAcceptorStore(engine,
                new AcceptorRecovery(renewed, List.of(), LogId.UNKNOWN, Ballot.NONE, 0, List.of(), true, 0, null),
                false);
    }

    private static StateRecords readState(RocksEngine engine) throws IOException {
        StateRecords records = new StateRecords(engine.identity().tag());
        try (RocksIterator iterator = engine.db().newIterator(engine.family(0))) {
            for (iterator.seekToFirst(); iterator.isValid(); iterator.next()) {
                records.add(iterator.key(), iterator.value());
            }
            iterator.status();
        } catch (RocksDBException e) {
            throw RocksEngine.failed("cannot be read", e);
        }
        return records;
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
            throw RocksEngine.failed("cannot be read", e);
        }
        return batches;
    }

    @Override
    public void close() {
        engine.close();
    }
}
