package io.synod.node.acceptor.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptedEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens stores that commit {@code f868092c} left at each step of its rejoin, under storage id 2:6. */
class EarlierRejoinTests {

    @TempDir
    private Path directory;

    private void unpack(String step) throws IOException {
        OldStores.unpack("/rejoins-f868092c.zip", step, directory);
    }

    /** The third was added to the members while it still asked the others. */
    @ParameterizedTest
    @ValueSource(strings = {"asking", "admitted", "added-while-asking"})
    void aStoreInTheMiddleOfItRejoinsAnewUnderAnIdThatNoMembersName(String step) throws IOException {
        unpack(step);
        AcceptorRecovery anew = new AcceptorRecovery(StoreBench.STORAGE, List.of(), LogId.UNKNOWN, Ballot.NONE, 0,
                List.of(), true, 0, null);
        try (StoreBench bench = StoreBench.open(directory.resolve(step))) {
            assertThat(bench.recovered).isEqualTo(anew);
        }
        try (StoreBench bench = StoreBench.open(directory.resolve(step))) {
            assertThat(bench.recovered).isEqualTo(anew);
            assertThat(bench.commit(new AcceptorWrite.LogFormed(new LogId(77)), StoreBench.accepted(7, 10)))
                    .isEqualTo("committed 1");
        }
        try (StoreBench bench = StoreBench.open(directory.resolve(step))) {
            assertThat(bench.recovered.accepted()).extracting(AcceptedEntry::instance).containsExactly(7L);
        }
    }

    @Test
    void aStoreThatCompletedItOpensWhole() throws IOException {
        unpack("complete");
        try (StoreBench bench = StoreBench.open(directory.resolve("complete"))) {
            assertThat(bench.recovered.storageId()).isEqualTo(new StorageId(2, 6));
            assertThat(bench.recovered.logId()).isEqualTo(new LogId(77));
            assertThat(bench.recovered.rejoins()).isFalse();
            assertThat(bench.recovered.trimPoint()).isEqualTo(4);
            assertThat(bench.recovered.accepted()).extracting(AcceptedEntry::instance).containsExactly(5L);
        }
    }
}
