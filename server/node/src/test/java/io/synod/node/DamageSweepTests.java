package io.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.NodeType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Damages each kind of file that a killed node has left, one file at a time, and starts the cluster again.
 * {@link SweptCluster} says what must hold then.
 *
 * <p>A case has a name such as {@code replica-0/learner/store/log/N.segment:old flip}. The system property
 * {@code synod.sweep} is a regular expression that selects cases by a part of their names, and {@code synod.flips.seed}
 * chooses the places of the damage.
 */
@Tag("slow")
class DamageSweepTests {

    private enum Damage {
        FLIP, TRUNCATE, DELETE;

        void applyTo(Path file, SplittableRandom random) throws IOException {
            byte[] bytes = Files.size(file) == 0 ? new byte[1] : Files.readAllBytes(file);
            int at = random.nextInt(bytes.length);
            bytes[at] = (byte) (bytes[at] ^ (1 << random.nextInt(Byte.SIZE)));
            switch (this) {
                case FLIP -> Files.write(file, bytes);
                case TRUNCATE -> Files.write(file, Arrays.copyOf(bytes, at));
                case DELETE -> Files.delete(file);
            }
        }
    }

    /** Without the property, one case runs for each way out. */
    private static final String USUAL = "learner-0.*(N.segment:(old|trimmed) flip|N.segment:new truncate)"
            + "|replica-0.*(acceptor.*N.wal delete|N.segment:trimmed delete)";
    private static final String SELECTED = System.getProperty("synod.sweep", "");
    private static final long SEED = Long.getLong("synod.flips.seed", 1);

    @TempDir
    private Path directory;

    @TestFactory
    Stream<DynamicTest> k11OneLearnerLosesNoSoundEvent() throws Exception {
        return sweep(new SweptCluster(directory, "learner-0",
                Map.of(NodeType.ACCEPTOR, 1, NodeType.PROPOSER, 1, NodeType.LEARNER, 1)));
    }

    @TestFactory
    Stream<DynamicTest> k9ThreeReplicasLoseNothing() throws Exception {
        return sweep(new SweptCluster(directory, "replica-0", Map.of(NodeType.REPLICA, 3)));
    }

    private static Stream<DynamicTest> sweep(SweptCluster cluster) throws Exception {
        Pattern selected = Pattern.compile(SELECTED.isEmpty() ? USUAL : SELECTED);
        List<DynamicTest> cases = new ArrayList<>();
        try {
            cluster.prepare().forEach((kind, file) -> {
                for (Damage damage : Damage.values()) {
                    String name = kind + " " + damage.name().toLowerCase(Locale.ROOT);
                    if (selected.matcher(name).find()) {
                        cases.add(DynamicTest.dynamicTest(name, () -> run(cluster, name, file, damage)));
                    }
                }
            });
            if (SELECTED.isEmpty()) {
                assertThat(cases).hasSizeGreaterThan(1);
            }
        } catch (Exception | AssertionError e) {
            cluster.close();
            throw e;
        }
        return cases.stream().onClose(cluster::close);
    }

    private static void run(SweptCluster cluster, String name, Path file, Damage damage) {
        try {
            cluster.reset();
            damage.applyTo(file, new SplittableRandom(SEED ^ name.hashCode()));
            System.out.println("Swept " + name + ": " + cluster.startAndJudge(file));
        } catch (Exception | AssertionError e) {
            String failure = name + ": FAILED with seed " + SEED + ": " + e.toString().replace('\n', ' ');
            System.out.println("Swept " + failure);
            throw new AssertionError(failure, e);
        }
    }
}
