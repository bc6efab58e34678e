package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.RetentionLimits;
import io.synod.learner.view.LearnerView;
import io.synod.node.learner.storage.FileSearch;
import io.synod.node.problem.ProblemException;
import io.synod.node.proposer.MemberCalls;
import io.synod.protocol.NodeType;
import io.synod.response.ProposedChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Neither catching up, nor a trim, nor a change of members takes history out of a log that keeps everything. */
@Tag("slow")
@Timeout(240)
class KeptHistoryTests {

    private static final String FIRST = "learner-0";
    private static final String SECOND = "learner-1";
    private static final String THIRD = "learner-2";
    private static final String SMALL_DISK = "learner.local-bytes-max=1MB";
    private static final String IN_MEMORY = "learner.storage=memory";
    /** Each value has an instance of its own, so these give a learner a snapshot. */
    private static final int VALUES_OF_A_SNAPSHOT = 8_400;

    @TempDir
    private Path directory;

    private InProcessCluster cluster(int learners) throws IOException {
        return new InProcessCluster(directory,
                Map.of(NodeType.ACCEPTOR, 1, NodeType.PROPOSER, 1, NodeType.LEARNER, learners),
                "proposer.max-values-per-instance=1", "learner.memory-instances=256", "learner.retention.age=unlimited",
                "learner.retention.bytes=unlimited", "learner.retention.instances=unlimited");
    }

    private static void restart(InProcessCluster cluster, String name, String... pairs) {
        cluster.stop(name);
        cluster.start(name, pairs);
    }

    private static long first(InProcessCluster cluster, String name) {
        return cluster.node(name).learner().log().first();
    }

    private static long awaitPresent(InProcessCluster cluster, String name) throws InterruptedException {
        return cluster.node(name).learner().calls().readIndexes().await(60_000).instance();
    }

    private static void trimAll(InProcessCluster cluster, String name) throws InterruptedException {
        long last = awaitPresent(cluster, name);
        try {
            cluster.node(name).learner().calls().trims().trim(Long.toString(last), null, _ -> {});
        } catch (ProblemException _) {
            // The request stands until the learners have stored the instances.
        }
        until(() -> cluster.acceptor("acceptor-0").trimPoint() >= last);
    }

    /** Leaves the third learner stopped with ten values, and the acceptor without the values after those. */
    private static void leaveThirdBehind(InProcessCluster cluster, int values) throws InterruptedException {
        cluster.submit(10);
        awaitPresent(cluster, THIRD);
        cluster.stop(THIRD);
        cluster.submit(values);
        trimAll(cluster, FIRST);
    }

    private static String detail(InProcessCluster cluster, String name) {
        ServerNode node = cluster.node(name);
        LearnerView view = node.views().current(node.learner().probe(), LearnerView.class);
        return view == null ? "" : String.valueOf(view.detail());
    }

    private static void assertWaits(InProcessCluster cluster, String name, String reason) {
        until(() -> first(cluster, name) > 1 || detail(cluster, name).contains(reason));
        assertThat(first(cluster, name)).as("the first instance of " + name).isEqualTo(1);
    }

    private static void shrink(InProcessCluster cluster, String name) {
        restart(cluster, name, SMALL_DISK);
        until(() -> first(cluster, name) > 1);
    }

    private static ProposedChange remove(InProcessCluster cluster, String name, boolean isConfirmed)
            throws InterruptedException {
        MemberCalls members = cluster.node("proposer-0").proposer().members();
        until(() -> members.members().waitsFor() == null);
        return members.change(null, name, null, null, null, isConfirmed, _ -> {});
    }

    @Test
    void k6ALearnerOutwaitsPeersThatFailOrAreSilentOrHoldLess() throws Exception {
        try (InProcessCluster cluster = cluster(3)) {
            leaveThirdBehind(cluster, 2 * VALUES_OF_A_SNAPSHOT);
            cluster.refuse("/peer/records", 503);
            cluster.start(THIRD);
            assertWaits(cluster, THIRD, "answers 503");
            cluster.refuse("/peer/records", 404);
            assertWaits(cluster, THIRD, "answers 404");

            cluster.stop(FIRST);
            shrink(cluster, SECOND);
            cluster.serve("/peer/records");
            assertWaits(cluster, THIRD, "by a lower limit of its own");

            cluster.start(FIRST);
            assertThat(cluster.read(THIRD)).isEqualTo(cluster.submitted());
        }
    }

    @Test
    void k6ALearnerWaitsAtALostRangeUntilAnOperatorGivesItUpAndThenLacksNothingElse() throws Exception {
        try (InProcessCluster cluster = cluster(3)) {
            leaveThirdBehind(cluster, VALUES_OF_A_SNAPSHOT);
            cluster.stop(FIRST);
            cluster.stop(SECOND);
            flipBitInLog(SECOND);
            cluster.start(SECOND);
            cluster.start(THIRD);

            assertWaits(cluster, THIRD, "except for instance");
            assertThat(cluster.node(THIRD).learner().log().last()).isBetween(1L, 8_000L);
            Matcher advice = Pattern.compile("learner.skip-through=(\\d+)").matcher(detail(cluster, THIRD));
            assertThat(advice.find()).isTrue();
            restart(cluster, THIRD, advice.group());

            until(() -> cluster.node(THIRD).learner().held().holding().sound()
                    .equals(cluster.node(SECOND).learner().held().holding().sound()));
        }
    }

    @Test
    void k7AStoreInWhichABackupHasFoundDamageDoesNotCountAsACopy() throws Exception {
        try (InProcessCluster cluster = cluster(2)) {
            cluster.submit(VALUES_OF_A_SNAPSHOT);
            cluster.refuse("/peer/records", 503);
            awaitPresent(cluster, SECOND);
            cluster.stop(SECOND);
            flipBitInLog(SECOND);
            cluster.start(SECOND);
            assertThatThrownBy(() -> cluster.node(SECOND).learner().backups().take("nightly", false))
                    .hasMessageContaining("cannot be read");

            assertThatThrownBy(() -> remove(cluster, FIRST, false)).hasMessageContaining("except for instance");
        }
    }

    @Test
    void k7ALeaderThatCanAskNoLearnerSaysSo() throws Exception {
        try (InProcessCluster cluster = cluster(2)) {
            cluster.submit(1);
            cluster.refuse("/peer/holding", 401);

            assertThat(remove(cluster, FIRST, false).warning()).contains("keep the data of [learner-0]");
        }
    }

    private void flipBitInLog(String name) throws IOException {
        Path segment = FileSearch.inLog(directory.resolve(name + "/learner"), ".segment").getFirst();
        byte[] bytes = Files.readAllBytes(segment);
        bytes[bytes.length / 2] ^= 1;
        Files.write(segment, bytes);
    }

    @Test
    void k6ALearnerSkipsByItselfWhatALoweredPolicyHasDropped() throws Exception {
        try (InProcessCluster cluster = cluster(3)) {
            leaveThirdBehind(cluster, VALUES_OF_A_SNAPSHOT);
            cluster.stop(SECOND);
            cluster.node(FIRST).learner().retention().set(RetentionLimits.parse("test", "instances=1000"),
                    true);
            until(() -> first(cluster, FIRST) > 8_000);

            cluster.start(THIRD);
            assertThat(cluster.read(THIRD)).endsWith(cluster.submitted().getLast());
            assertThat(first(cluster, THIRD)).isEqualTo(cluster.node(FIRST).learner().store().first());
        }
    }

    @Test
    void k6ANewLearnerBeginsWhereThePolicyHasCutItsPeer() throws Exception {
        try (InProcessCluster cluster = cluster(2)) {
            cluster.submit(VALUES_OF_A_SNAPSHOT);
            trimAll(cluster, FIRST);
            cluster.node(FIRST).learner().retention().set(RetentionLimits.parse("test", "instances=1000"),
                    true);
            until(() -> first(cluster, FIRST) > 8_000);
            cluster.stop(SECOND);
            cluster.wipe(SECOND);

            cluster.start(SECOND);
            assertThat(cluster.read(SECOND)).endsWith(cluster.submitted().getLast());
        }
    }

    @Test
    void s9LearnersInMemoryDoNotStandInForTheOneWithADisk() throws Exception {
        try (InProcessCluster cluster = cluster(3)) {
            restart(cluster, SECOND, IN_MEMORY);
            restart(cluster, THIRD, IN_MEMORY);
            cluster.submit(10);
            awaitPresent(cluster, FIRST);
            cluster.stop(FIRST);
            // The acceptor forgets which learner has a disk.
            restart(cluster, "acceptor-0");
            cluster.submit(1_000);
            awaitPresent(cluster, THIRD);
            long last = awaitPresent(cluster, SECOND);
            assertThatThrownBy(
                    () -> cluster.node(SECOND).learner().calls().trims().trim(Long.toString(last), null, _ -> {}))
                    .hasMessageContaining("learner 0 holds only up to");
            assertThatThrownBy(() -> remove(cluster, FIRST, false)).hasMessageContainingAll("last copy", "in memory");

            cluster.start(FIRST);
            assertThat(cluster.read(FIRST)).isEqualTo(cluster.submitted());
            until(() -> cluster.acceptor("acceptor-0").trimPoint() >= last);
        }
    }

    @Test
    void k7TheLastWholeCopyLeavesOnlyIfAnOperatorConfirms() throws Exception {
        try (InProcessCluster cluster = cluster(3)) {
            cluster.submit(2 * VALUES_OF_A_SNAPSHOT);
            trimAll(cluster, FIRST);
            shrink(cluster, SECOND);
            shrink(cluster, THIRD);
            assertThatThrownBy(() -> remove(cluster, FIRST, false))
                    .hasMessageContainingAll("learner-0 may have the last copy", "it holds instances 1 to", "--yes");
            assertThat(remove(cluster, THIRD, false)).isEqualTo(new ProposedChange(2, null));

            cluster.stop(FIRST);
            assertThatThrownBy(() -> remove(cluster, FIRST, false)).hasMessageContaining("it does not say what it");
            assertThat(remove(cluster, FIRST, true)).isEqualTo(new ProposedChange(3, null));
        }
    }
}
