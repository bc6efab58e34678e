package io.synod.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.file.StoreFiles;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class RocksEngineTests {

    /**
     * F06: only what found no room before anything was synced leaves the store as it was (fsync(2) may find none
     * either).
     */
    @ParameterizedTest
    @CsvSource({
            "NoSpace, While appending to file: /data/000012.log: No space left on device, true",
            "NoSpace, While open a file for appending: /data/000014.sst: No space left on device, true",
            "NoSpace, while link file to /data/000015.sst: /sorted.forming: No space left on device, true",
            "NoSpace, Failed to WriteFile: C:/data/000012.log: There is not enough space on the disk., true",
            "NoSpace, Failed to pre-allocate space: C:/data/000012.log: There is not enough space on the disk., true",
            "NoSpace, FlushFileBuffers failed at Sync() for: C:/data/000012.log: There is not enough space, false",
            "NoSpace, While fdatasync: /data/000012.log: No space left on device, false",
            "NoSpace, While fsync: /data/000012.log: No space left on device, false",
            "None, While appending to file: /data/000012.log: Input/output error, false",
    })
    void f06ASyncThatFindsNoRoomIsAFailedCommit(Status.SubCode subCode, String state, boolean full) {
        RocksDBException failure = new RocksDBException(state, new Status(Status.Code.IOError, subCode, state));
        assertThat(RocksEngine.failed("cannot commit", failure) instanceof DiskFullException).isEqualTo(full);
    }

    @ParameterizedTest
    @CsvSource({
            "While open a file for appending: /data/000014.log: Too many open files, true",
            "while reopen file for write: /data/000014.log: Too many open files in system, true",
            "While open a file for appending: /data/000014.log: Input/output error, false",
    })
    void tooManyOpenFilesLeaveTheStoreUsable(String state, boolean usable) {
        IOException failure = RocksEngine.failed("cannot commit",
                new RocksDBException(state, new Status(Status.Code.IOError, Status.SubCode.None, state)));

        assertThat(failure).isExactlyInstanceOf(usable ? ResourceExhaustedException.class : IOException.class);
    }

    @Test
    void aStoreThatIsHandedOverOpensOnlyForItsNewOwner(@TempDir Path store) throws IOException {
        StoreIdentity former =
                new StoreIdentity("orders", RoleType.LEARNER, 4, new StorageId(1, 2), new CommitTag(3, 4));
        byte[] family = {'l'};
        RocksEngine.make(store.resolve("engine"), former, family);
        StoreFiles.write(store.resolve(StoreDirectory.IDENTITY), former.toLines());

        RocksEngine.handOver(store, 1, new StorageId(1, 9));

        StoreIdentity next = StoreIdentity.read(store.resolve(StoreDirectory.IDENTITY));
        assertThat(next).isEqualTo(new StoreIdentity("orders", RoleType.LEARNER, 1, new StorageId(1, 9), former.tag()));
        RocksEngine.openToRead(store.resolve("engine"), next, family).close();
        assertThatThrownBy(() -> RocksEngine.openToRead(store.resolve("engine"), former, family))
                .hasMessageContaining("belong to another store");
    }
}
