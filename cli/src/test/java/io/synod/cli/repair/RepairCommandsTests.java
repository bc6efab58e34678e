package io.synod.cli.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.backup.BackupLayout;
import io.synod.cli.SynodCommand;
import io.synod.cli.remote.StubMember;
import io.synod.cli.shared.ExitStatus;
import io.synod.protocol.ChosenLimits;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.NodeId;
import io.synod.response.HistoryStatus;
import io.synod.retention.Census;
import io.synod.retention.Holding;
import io.synod.retention.HoldingLines;
import io.synod.retention.Retention;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** {@code scrub} and {@code repair} at one replica, which answers as the test says. */
@Tag("slow")
class RepairCommandsTests {

    @TempDir
    private Path directory;

    private final StubMember replica = new StubMember(0);
    private Runnable afterThePass = () -> {};
    private final StringWriter said = new StringWriter() {
        @Override
        public void flush() {
            if (getBuffer().indexOf("has read") >= 0) {
                afterThePass.run();
            }
        }
    };
    private final List<String> steps = new CopyOnWriteArrayList<>();

    RepairCommandsTests() throws IOException {}

    @BeforeEach
    void makeACopy() throws IOException {
        Files.writeString(Files.createDirectory(directory.resolve("store")).resolve(BackupLayout.IDENTITY_FILE), "x");
    }

    @AfterEach
    void stopReplica() {
        replica.close();
    }

    private int run(String command) throws IOException {
        Path file = Files.writeString(directory.resolve("cluster.properties"),
                "paxos.cluster.name=orders\npaxos.cluster.replicas=" + replica.udp());
        String[] words = Stream.concat(Stream.of(command, "--cluster=" + file),
                command.equals("repair") ? Stream.of("--from=" + directory) : Stream.empty()).toArray(String[]::new);
        PrintWriter writer = new PrintWriter(said, true);
        return SynodCommand.commandLine().setOut(writer).setErr(writer).execute(words);
    }

    private static Holding without(String holes) {
        return Holding.onDisk(1, 100, InstanceRanges.parse(holes), Retention.ALL);
    }

    private void lacks(String holes) {
        HoldingLines.of(without(holes)).forEach(replica.at("/history").put("holes", holes).putArray("holding")::add);
        replica.at("/history/scrub").put("passes", 1);
    }

    private void repairs(int status, String filled, String left) {
        repairs(status, filled, () -> lacks(left));
    }

    private void repairs(int status, String filled, Runnable afterEachStep) {
        replica.serve("/actuator/repair", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            steps.add(exchange.getRequestMethod().equals("PUT")
                    ? exchange.getRequestURI().getQuery().replaceFirst(".*file=", "")
                    : new JsonMapper().readTree(body).path("step").asString());
            boolean fills = steps.getLast().equals("fill");
            afterEachStep.run();
            byte[] answer =
                    (fills ? filled : "{'needsFiles':true}").replace("'", "\"").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(fills ? status : 200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"scrub", "repair"})
    void aLearnerInMemoryIsRefused(String command) throws IOException {
        replica.at("/history").put("holes", "");
        assertThat(run(command)).isEqualTo(ExitStatus.REFUSED.code());
        assertThat(said.toString()).contains("replica-0 keeps its log in memory");
    }

    @Test
    void aRepairSaysWhatItFilledAndWhatIsStillLost() throws IOException {
        lacks("4-7,90");
        repairs(200, "{'offered':'1-50','gained':'4-7'}", "90");
        assertThat(run("repair")).isEqualTo(ExitStatus.GONE.code());
        assertThat(said.toString()).contains("has filled instances 4 to 7", "No member has instance 90.");
        assertThat(steps).containsExactly("begin", BackupLayout.IDENTITY, "fill", "end");
    }

    @Test
    void aRepairFromACopyThatEndsTooEarlyFails() throws IOException {
        lacks("4-7");
        repairs(200, "{'offered':'1-50','gained':'4-7'}", this::waits);

        assertThat(run("repair")).as("%s", said).isEqualTo(ExitStatus.GONE.code());
        assertThat(said.toString()).contains("has filled instances 4 to 7", "waits for instance 101")
                .doesNotContain("Nothing is lost");
    }

    @Test
    void aScrubOfASoundStoreFailsWhileItsLearnerWaitsForWhatNobodyHas() throws IOException {
        waits();

        assertThat(scrub()).as("%s", said).isEqualTo(ExitStatus.GONE.code());
        assertThat(said.toString()).contains("waits for instance 101");
    }

    @Test
    void aScrubOfASoundStoreFailsIfItsLogDiffers() throws IOException {
        lacks("");
        replica.at("/roles/learner").put("state", "HASH_DIFFERS");

        assertThat(scrub()).as("%s", said).isEqualTo(ExitStatus.FAILED.code());
        assertThat(said.toString()).contains("its log differs");
    }

    @Test
    void aScrubGivesAWaitingLearnerTimeToUseAFileThatWasPutBack() throws IOException {
        waits();
        afterThePass = () -> lacks("");

        assertThat(scrub()).as("%s", said).isZero();
    }

    @Test
    void aScrubFailsIfTheNextStartWouldMeetDamage() throws IOException {
        lacks("");
        replica.serve("/actuator/scrub/node", exchange -> {
            replica.at("/node").put("startDamage", "0000000009.wal is missing");
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });

        assertThat(scrub()).as("%s", said).isEqualTo(ExitStatus.FAILED.code());
        assertThat(said.toString())
                .contains("replica-0 would meet damage at its next start: 0000000009.wal is missing");
    }

    private void waits() {
        lacks("");
        Holding waiting = new Holding(true, 1, 100, new Holding.Lack(InstanceRanges.NONE, 200, 0), Retention.ALL,
                ChosenLimits.NONE, Retention.ALL, ChosenLimits.NONE);
        HoldingLines.of(waiting).forEach(replica.at("/history").putArray("holding")::add);
    }

    private int scrub() throws IOException {
        replica.at("/history/scrub").put("found", "");
        replica.serve("/actuator/scrub", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("{\"pass\":1}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        return run("scrub");
    }

    @Test
    void aRefusedCopyIsDeletedAtTheLearner() throws IOException {
        lacks("4");
        repairs(409, "{'detail':'it has another log'}", "4");
        assertThat(run("repair")).isEqualTo(ExitStatus.REFUSED.code());
        assertThat(said.toString()).contains("it has another log");
        assertThat(steps).endsWith("fill", "end");
    }

    @Test
    void nothingIsSentIfNothingIsLost() throws IOException {
        lacks("");
        repairs(200, "{}", "");
        assertThat(run("repair")).isZero();
        assertThat(steps).isEmpty();
    }

    private static HistoryStatus after(long passes, String holes) {
        return new HistoryStatus(List.of(), holes, 0, 0,
                new HistoryStatus.ScrubStatus(passes, null, null, passes * 1_000_000, "", passes), "");
    }

    @Test
    void aScrubWaitsForThePassAndTheHealingButNotForEver() {
        Census census = new Census(List.of(without("9")), 0, 0);
        WatchedScrub scrub =
                new WatchedScrub(NodeId.parse("replica-0"), 1, Objects.requireNonNull(after(0, "").scrub()), 0);
        long late = WatchedScrub.STANDSTILL_MAX.toNanos();
        assertThat(scrub.isOver(after(0, ""), census, 0)).isFalse();
        assertThat(scrub.isOver(after(1, "4,9"), census, 0)).isFalse();
        assertThatThrownBy(() -> scrub.isOver(after(2, "4,9"), census, late)).hasMessageContaining("no progress");
        assertThat(scrub.isOver(after(2, "9"), census, late)).isFalse();
        assertThat(scrub.isOver(after(2, "9"), census, late + WatchedScrub.HOPELESS_MAX.toNanos())).isTrue();
        assertThat(scrub.outcome()).isEqualTo("replica-0 has read 1.0 MB; damaged and healed: instance 4; damaged and"
                + " not healed: instance 9; damaged snapshots or checkpoints, which its log output names: 1");
    }
}
