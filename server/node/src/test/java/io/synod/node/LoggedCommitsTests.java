package io.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.node.acceptor.storage.MemoryAcceptorStore;
import io.synod.protocol.StorageId;
import io.synod.role.Write;
import io.synod.runtime.storage.CommitReports;
import io.synod.runtime.storage.StorageEngine;
import io.synod.runtime.storage.StorageState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LoggedCommitsTests {

    /** A store that reports when it is told to. */
    private static final class SlowStore implements StorageEngine {
        @Nullable
        CommitReports reports;

        @Override
        public void attach(CommitReports newReports) {
            reports = newReports;
        }

        @Override
        public void commit(long number, List<Write> writes) {}

        @Override
        public StorageState state() {
            return StorageState.MEMORY;
        }
    }

    private final List<String> reported = new ArrayList<>();
    private final CommitReports loop = new CommitReports() {
        @Override
        public void committed(long number) {
            reported.add("committed " + number);
        }

        @Override
        public void commitFailed(long number, Throwable cause) {
            reported.add("failed " + number + " " + cause.getMessage());
        }
    };

    @Test
    void measuresFromTheHandOverToTheReportAndPassesBothOn() {
        long[] nowNanos = {100};
        List<Long> times = new ArrayList<>();
        SlowStore slow = new SlowStore();
        LoggedCommits store = new LoggedCommits(slow, () -> nowNanos[0]);
        store.attach(loop, times::add);
        CommitReports reports = Objects.requireNonNull(slow.reports);

        store.commit(1, List.of());
        nowNanos[0] = 350;
        assertThat(times).isEmpty();
        reports.committed(1);
        store.commit(2, List.of());
        reports.commitFailed(2, new IOException("no space"));

        assertThat(times).containsExactly(250L);
        assertThat(reported).containsExactly("committed 1", "failed 2 no space");
    }

    @Test
    void memoryReportsAtOnceAndRemembersNothing() {
        MemoryAcceptorStore store = new MemoryAcceptorStore(new StorageId(1, 9));
        store.attach(loop);
        store.commit(1, List.of());

        assertThat(reported).containsExactly("committed 1");
        assertThat(store.recover()).isEqualTo(AcceptorRecovery.empty(new StorageId(1, 9)));
    }
}
