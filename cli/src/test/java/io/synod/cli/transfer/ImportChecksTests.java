package io.synod.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.StubMember;
import io.synod.cluster.http.ServiceCalls;
import io.synod.internal.read.ReadResult;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.udp.address.PeerAddress;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ImportChecksTests {

    @Test
    void theLogsSizeCountsAgainstRetention() throws Exception {
        try (StubMember learner = new StubMember(0)) {
            learner.serve("/api/retention", exchange -> {
                String status = "{'limits':'bytes=1MB','retainedBytes':3000000}";
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(status.replace('\'', '"').getBytes(UTF_8));
                exchange.close();
            });
            learner.serve("/peer/extent", exchange -> {
                exchange.sendResponseHeaders(404, -1);
                exchange.close();
            });
            ReadResult empty = new ReadResult(LogId.UNKNOWN, new LogPosition(1, 0), 1, true, false, false, 0);
            ImportChecks checks = new ImportChecks(
                    List.of(new JsonCalls("learner", PeerAddress.parse(learner.http()), ServiceCalls.plain())),
                    () -> new HeldValues((_, _) -> empty, Set.of()), 0,
                    new ImportComparison.Choice(false, Undecided.Decision.REFUSE),
                    new ProgressBar(new PrintWriter(Writer.nullWriter()), ProgressBar.Style.NONE, () -> 0));
            ImportInput input = new ImportInput(new ByteArrayInputStream("{\"value\":1}\n".getBytes(UTF_8)), 8_192);

            checks.compare(input, new Importer(new TransferTests.Log(), new ImportRecord(1), "file", (_, _) -> {}));

            assertThatThrownBy(checks::requireRoom).hasMessageContaining("the log holds %,d bytes", 3_000_000);
        }
    }
}
