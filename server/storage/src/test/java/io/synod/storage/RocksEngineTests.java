package io.synod.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class RocksEngineTests {

    /** F06: only what found no room before anything was synced leaves the store as it was (fsync(2) may find none either). */
    @ParameterizedTest
    @CsvSource({
            "NoSpace, While appending to file: /data/000012.log: No space left on device, true",
            "NoSpace, While open a file for appending: /data/000014.sst: No space left on device, true",
            "NoSpace, while link file to /data/000015.sst: /sorted.forming: No space left on device, true",
            "NoSpace, While fdatasync: /data/000012.log: No space left on device, false",
            "NoSpace, While fsync: /data/000012.log: No space left on device, false",
            "None, While appending to file: /data/000012.log: Input/output error, false",
    })
    void f06ASyncThatFindsNoRoomIsAFailedCommit(Status.SubCode subCode, String state, boolean full) {
        RocksDBException failure = new RocksDBException(state, new Status(Status.Code.IOError, subCode, state));
        assertThat(RocksEngine.failed("cannot commit", failure) instanceof DiskFullException).isEqualTo(full);
    }
}
