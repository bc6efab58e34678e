package io.synod.client;

import static io.synod.client.ScriptedCluster.LOG;
import static io.synod.client.ScriptedCluster.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.client.output.ClientOutput;
import io.synod.client.output.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The values of a replicated object wait in a client that changes to another log (rule O4). */
class ObjectValueTests {

    private static final Bytes COMMAND = Bytes.wrap(ObjectLayout.head("locks", false));
    private static final Bytes PLAIN = Bytes.ofUtf8("plain");

    private final ScriptedCluster cluster = ScriptedCluster.open(SETTINGS);

    private void submit(LogId log, Bytes... values) {
        assertThat(cluster.client.expectLog(log)).isTrue();
        assertThat(cluster.client.submit(0, List.of(values), cluster.nowNanos()).isTaken()).isTrue();
    }

    private void assertOnlyRefused(ClientOutput.Refused... expected) {
        cluster.pass(3_000);
        assertThat(cluster.client.logId()).isNotEqualTo(LOG).isNotEqualTo(LogId.UNKNOWN);
        assertThat(cluster.outputs).filteredOn(ClientOutput.Refused.class::isInstance).containsExactly(expected);
    }

    @Test
    void o4ACommandThatWaitsWhenTheFormerLogEndsIsRefused() {
        submit(LOG, PLAIN, COMMAND);
        submit(LOG, PLAIN);
        cluster.beginOtherLog();
        assertOnlyRefused(new ClientOutput.Refused(0, 1, 2, RefusalReason.NOT_SENT));
    }

    @Test
    void o4ACommandForTheFormerLogThatComesBetweenTheLogsIsRefused() {
        cluster.beginOtherLog();
        submit(LOG, COMMAND);
        assertOnlyRefused(new ClientOutput.Refused(0, 1, 1, RefusalReason.NOT_SENT));
    }

    @Test
    void o4AfterTheChangeOnlyTheNewLogCanBeExpected() {
        cluster.beginOtherLog();
        cluster.pass(3_000);

        assertThat(cluster.client.expectLog(LOG)).isFalse();
        assertThat(cluster.client.expectLog(cluster.client.logId())).isTrue();
    }

    @Test
    void o4ACommandForTheNewLogIsKept() {
        cluster.beginOtherLog();
        submit(new LogId(LOG.value() + 1), COMMAND);
        assertOnlyRefused();
    }
}
