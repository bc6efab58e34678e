package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.internal.read.learner.SnapshotCalls;
import io.synod.internal.read.learner.SnapshotWaiting;
import io.synod.internal.replicate.snapshot.SnapshotStore;
import io.synod.lock.internal.LockTable;
import io.synod.lock.internal.LocksInMemory;
import io.synod.protocol.Levels;
import io.synod.protocol.Quorums;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.ApplicationOptions;
import io.synod.simulation.option.ClusterOptions;
import io.synod.simulation.option.Mix;
import io.synod.simulation.option.Options;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random runs with replicated objects and locks, and the mutants of the library that those runs must catch. */
@Tag("slow")
class ApplicationTests {

    /** An entry without a timestamp passes the object's last time off as the present. */
    static final Roles TAKES_AN_OLD_TIME = new Roles() {
        @Override
        public LockTable lockTable(LocksInMemory.Listener listener, LocksInMemory.Clocks clocks) {
            return new LocksInMemory(listener, new LocksInMemory.Clocks() {
                @Override
                public long untimedUntilMillis() {
                    return 0;
                }

                @Override
                public long nanoTime() {
                    return clocks.nanoTime();
                }
            });
        }
    };

    static final Roles ASKS_ONE_LEARNER = new Roles() {
        @Override
        public SnapshotStore snapshots(List<SnapshotCalls> learners, String object, SnapshotWaiting waiting) {
            return Roles.super.snapshots(learners.subList(0, 1), object, waiting);
        }
    };

    /** Returns the options of the seeds that have applications, and in which a mutant can show. */
    private static Stream<Options> runs(Mix mix, Predicate<Options> isWanted) {
        return LongStream.iterate(1, seed -> seed + 1).mapToObj(seed -> Options.draw(seed, mix))
                .filter(options -> !options.applications().equals(ApplicationOptions.NONE)).filter(isWanted);
    }

    private static boolean hasTwoDisks(Options options) {
        return options.cluster().layout().learners() >= 2 && !options.cluster().learnerMemory();
    }

    /** The log has a time, and goes on without it while one of three acceptors is silent. */
    private static boolean canLoseItsTime(Options options) {
        ClusterOptions cluster = options.cluster();
        return options.applications().outageNanosMean() > 0 && options.members().formingLevel() > Levels.OLDEST
                && !cluster.layout().replicas() && cluster.quorums().equals(Quorums.majority(3));
    }

    /** The genuine library must pass the run that catches a mutant. */
    private static void requireCaught(String name, Roles mutant, Stream<Options> runs, String failure) {
        assertThat(Simulation.run(Mutants.requireCaught(name, mutant, runs, failure)).failure()).isNull();
    }

    @Test
    void applicationsDoAllThatTheyAreThereFor() {
        List<String> missing = new ArrayList<>(List.of("has stored a snapshot", "is active from", "fencing number",
                "has found the object in order"));
        Iterator<Options> runs = runs(Mix.BROAD, _ -> true).limit(40).iterator();
        while (!missing.isEmpty() && runs.hasNext()) {
            assertThat(Simulation.run(runs.next(), Roles.GENUINE, line -> missing.removeIf(line::contains), false)
                    .failure()).isNull();
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void aRunWithApplicationsCanBeRepeated() {
        Options options = runs(Mix.BROAD, ApplicationTests::hasTwoDisks).findFirst().orElseThrow();
        assertThat(Simulation.run(options).traceHash()).isEqualTo(Simulation.run(options).traceHash());
    }

    @Test
    @Tag("long")
    void aCopyThatAsksOnlyOneLearnerIsCaught() {
        requireCaught("asks only one learner", ASKS_ONE_LEARNER,
                runs(Mix.BROAD, ApplicationTests::hasTwoDisks).limit(100),
                "has a snapshot at instance|the calls of applications");
    }

    /** Few of these runs catch the mutant, so the search begins near one that does. */
    @Test
    @Tag("long")
    void aLockTableThatTakesAnOldTimeForThePresentIsCaught() {
        requireCaught("takes an old time for the present", TAKES_AN_OLD_TIME,
                runs(Mix.BROAD, run -> run.seed() > 2_000 && canLoseItsTime(run)).limit(300), "still holds");
    }
}
