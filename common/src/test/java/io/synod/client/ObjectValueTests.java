package io.synod.client;

import static io.synod.client.ScriptedCluster.LOG;
import static io.synod.client.ScriptedCluster.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.client.output.ClientOutput;
import io.synod.client.output.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.submission.Producer;
import io.synod.submission.SubmissionEffect;
import io.synod.submission.SubmissionMachine;
import io.synod.submission.outcome.ValueOutcome;
import java.util.List;
import java.util.SplittableRandom;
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
    void o4ACommandForTheFormerLogThatComesAfterTheChangeIsRefused() {
        cluster.beginOtherLog();
        cluster.pass(3_000);
        SubmissionMachine machine = new SubmissionMachine(Producer.of(cluster.client, 0), 1, cluster.client::logId,
                List::of, new SplittableRandom(1));

        machine.submit("former", List.of(COMMAND), null, List.of(LOG), cluster.nowNanos());
        machine.submit("present", List.of(COMMAND), null, List.of(cluster.client.logId()), cluster.nowNanos());
        machine.flush(cluster.nowNanos());

        assertThat(machine.nextEffect()).isEqualTo(
                new SubmissionEffect.ValuesEnded("former", 0, 1, new ValueOutcome.Refused(RefusalReason.NOT_SENT)));
        assertThat(cluster.client.view(cluster.nowNanos()).counts().submitted()).isEqualTo(1);
    }

    @Test
    void o4ACommandForTheNewLogIsKept() {
        cluster.beginOtherLog();
        submit(new LogId(LOG.value() + 1), COMMAND);
        assertOnlyRefused();
    }
}
