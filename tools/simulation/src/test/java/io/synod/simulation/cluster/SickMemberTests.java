package io.synod.simulation.cluster;

import static io.synod.simulation.cluster.HealthRun.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.ClusterLayout;
import io.synod.simulation.cluster.HealthRun.Load;
import io.synod.simulation.world.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A sick member, and no other, is named within 10 s. The wall clock of acceptor 0 is a year ahead in every run, and
 * that names nobody.
 */
@Tag("slow")
class SickMemberTests {

    private static final int NAMED_SECONDS_MAX = 10;
    private static final int CURED_SECONDS_MAX = 5;

    /**
     * Each row has a fault, and the causes that name a leader and a follower. A dash leaves the case out. With
     * {@code no-other} the victim may be named late or never: an acceptor that takes only some instances can stay
     * within 3 s.
     */
    private static final String OF_REPLICAS = """
            DEAF               deaf     deaf
            MUTE               mute     mute
            VANISHED           deaf     deaf
            CUT_FROM_LEADER    -        deaf
            CUT_TO_LEADER      -        mute
            CUT_WITH_LEADER    -        deaf
            CUT_WITH_FOLLOWER  -        nobody
            STOPPED            stuck    stuck
            SHORT_STUTTER      pauses   pauses
            STUTTER            pauses   pauses
            LONG_STUTTER       pauses   pauses
            HUNG_DISK          disk     disk
            FULL_DISK          disk     disk
            SLOW_LINE          backlog  lag
            SLOW_SENDING       backlog  -
            FAR_BEHIND         -        lag
            """;

    /**
     * The columns are the leader, another proposer, an acceptor and a learner. A proposer that does not lead sends
     * nothing, so nothing shows that it is mute.
     */
    private static final String OF_SERVICES = """
            DEAF             deaf     deaf    deaf     halted
            MUTE             nobody   nobody  unheard  mute
            VANISHED         deaf     deaf    deaf     halted
            CUT_FROM_LEADER  -        nobody  deaf     nobody
            CUT_TO_LEADER    -        nobody  unheard  nobody
            STOPPED          stuck    stuck   stuck    stuck
            STUTTER          pauses   pauses  pauses   pauses
            HUNG_DISK        -        -       disk     disk
            FULL_DISK        -        -       disk     halted
            SLOW_LINE        backlog  -       no-other lag
            SLOW_SENDING     backlog  -       -        -
            CHOKED_LINE      -        -       votes    -
            FAR_BEHIND       -        -       -        lag
            """;

    enum Shape {
        THREE_REPLICAS, FIVE_REPLICAS, ONE_LEARNER, THREE_LEARNERS;

        ClusterLayout layout() {
            return switch (this) {
                case THREE_REPLICAS -> new ClusterLayout(3, 3, 3, true);
                case FIVE_REPLICAS -> new ClusterLayout(5, 5, 5, true);
                case ONE_LEARNER -> new ClusterLayout(3, 2, 1, false);
                case THREE_LEARNERS -> new ClusterLayout(3, 2, 3, false);
            };
        }

        boolean hasReplicas() {
            return this == THREE_REPLICAS || this == FIVE_REPLICAS;
        }
    }

    /** @param victim {@code leader}, or the type of a member that does not lead */
    record Case(Shape shape, MemberFault fault, String victim, Load load, String cause, long seed) {}

    /** Each case has a seed of its own. */
    static List<Case> allCases() {
        List<Case> cases = new ArrayList<>();
        for (Shape shape : Shape.values()) {
            (shape.hasReplicas() ? OF_REPLICAS : OF_SERVICES).lines().forEach(row -> addRow(cases, shape, row));
        }
        return cases;
    }

    private static void addRow(List<Case> cases, Shape shape, String row) {
        List<String> victims = shape.hasReplicas() ? List.of("leader", "replica")
                : List.of("leader", "proposer", "acceptor", "learner");
        String[] cells = row.split(" +", -1);
        MemberFault fault = MemberFault.valueOf(cells[0]);
        for (Load load : fault.needsLoad() ? List.of(Load.HEAVY) : List.of(Load.IDLE, Load.LIGHT)) {
            for (int i = 1; i < cells.length; i++) {
                if (!cells[i].equals("-")) {
                    cases.add(new Case(shape, fault, victims.get(i - 1), load, cells[i], cases.size()));
                }
            }
        }
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("allCases")
    void theSickMemberAndNoOtherIsNamed(Case it) {
        HealthRun health = new HealthRun(it.seed, it.shape.layout(), it.load, 0, 0);
        assertThat(health.watch(6)).as("before %s", it).allMatch(Map::isEmpty);
        Host victim = pick(health, it.victim);

        it.fault.begin(health, victim);
        List<Map<String, String>> sick = health.watch(MemberFault.SECONDS);
        // A slow line may lose so many heartbeats that another member takes over, which ends the backlog.
        boolean isRelieved = it.cause.equals("backlog") && !health.cluster.leads(victim);
        MemberFault.cure(health, victim);
        List<Map<String, String>> cured = health.watch(CURED_SECONDS_MAX + 2);

        String story = it + ": " + victim + " is sick: " + sick + ", and cured: " + cured;
        List<String> named = Stream.concat(sick.stream(), cured.stream()).flatMap(second -> second.keySet().stream())
                .distinct().toList();
        if (it.cause.equals("nobody")) {
            assertThat(named).as(story).isEmpty();
        } else if (it.cause.equals("no-other") || isRelieved) {
            assertThat(named).as(story).isSubsetOf(victim.toString());
        } else {
            assertThat(named).as(story).containsExactly(victim.toString());
            // A learner that lags may get no instance through its line for 5 s, and is rightly called halted then.
            List<Map<String, String>> early = sick.subList(0, NAMED_SECONDS_MAX).stream()
                    .filter(second -> !it.cause.equals("lag") || !second.containsValue("halted")).toList();
            assertThat(early.getLast()).as(story).containsValue(it.cause);
            assertThat(sick.subList(NAMED_SECONDS_MAX, sick.size())).as(story).noneMatch(Map::isEmpty);
            assertThat(cured.subList(CURED_SECONDS_MAX - 1, cured.size())).as(story).allMatch(Map::isEmpty);
        }
    }

    /** Each rule of the definition has a case here that fails without it. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            THREE_REPLICAS, VANISHED,          leader,   LIGHT, deaf
            THREE_REPLICAS, CUT_FROM_LEADER,   replica,  IDLE,  deaf
            FIVE_REPLICAS,  CUT_TO_LEADER,     replica,  IDLE,  mute
            THREE_REPLICAS, CUT_WITH_FOLLOWER, replica,  IDLE,  nobody
            THREE_REPLICAS, STOPPED,           leader,   IDLE,  stuck
            THREE_REPLICAS, STUTTER,           replica,  IDLE,  pauses
            THREE_REPLICAS, HUNG_DISK,         leader,   LIGHT, disk
            ONE_LEARNER,    FULL_DISK,         acceptor, IDLE,  disk
            ONE_LEARNER,    FULL_DISK,         learner,  IDLE,  halted
            ONE_LEARNER,    DEAF,              proposer, IDLE,  deaf
            ONE_LEARNER,    MUTE,              acceptor, IDLE,  unheard
            THREE_LEARNERS, MUTE,              learner,  IDLE,  mute
            THREE_REPLICAS, SLOW_LINE,         leader,   HEAVY, backlog
            THREE_REPLICAS, SLOW_SENDING,      leader,   HEAVY, backlog
            ONE_LEARNER,    CHOKED_LINE,       acceptor, HEAVY, votes
            ONE_LEARNER,    SLOW_LINE,         learner,  HEAVY, lag
            """)
    void eachCauseIsFound(Shape shape, MemberFault fault, String victim, Load load, String cause) {
        theSickMemberAndNoOtherIsNamed(new Case(shape, fault, victim, load, cause, 1));
    }

    @ParameterizedTest
    @CsvSource({"THREE_REPLICAS, 94", "FIVE_REPLICAS, 92"})
    void aFollowerOfASlowLeaderFetchesFromAnother(Shape shape, long seed) {
        theSickMemberAndNoOtherIsNamed(new Case(shape, MemberFault.SLOW_LINE, "leader", Load.HEAVY, "backlog", seed));
    }

    @ParameterizedTest
    @CsvSource({"ONE_LEARNER, 152", "THREE_LEARNERS, 185"})
    void anAcceptorThatASlowLeaderKeepsWaitingIsNotNamed(Shape shape, long seed) {
        theSickMemberAndNoOtherIsNamed(new Case(shape, MemberFault.SLOW_LINE, "leader", Load.HEAVY, "backlog", seed));
    }

    /** With seed 2 the leader has no queue at first. With seed 44 more than 64 KiB are in flight for a moment. */
    @ParameterizedTest
    @CsvSource({"2", "44"})
    void aSlowLeaderIsNamedWhateverItHoldsAtTheMoment(long seed) {
        theSickMemberAndNoOtherIsNamed(
                new Case(Shape.THREE_REPLICAS, MemberFault.SLOW_LINE, "leader", Load.HEAVY, "backlog", seed));
    }

    /** What a healthy cluster goes through. */
    enum Ordeal {
        ELECTION, ROLLING_RESTART, CHANGE_OF_MEMBERS, LOSS, FULL_LOAD
    }

    @ParameterizedTest
    @EnumSource
    void threeHealthyReplicasNameNobody(Ordeal ordeal) {
        endure(ordeal, Shape.THREE_REPLICAS, 1);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void noHealthyClusterNamesAnybody(Ordeal ordeal) {
        for (Shape shape : Shape.values()) {
            endure(ordeal, shape, 2);
        }
    }

    private static void endure(Ordeal ordeal, Shape shape, int seed) {
        HealthRun health = new HealthRun(seed, shape.layout(), ordeal == Ordeal.FULL_LOAD ? Load.FULL : Load.LIGHT,
                ordeal == Ordeal.LOSS ? 0.1 : 0, ordeal == Ordeal.CHANGE_OF_MEMBERS ? 1 : 0);
        Cluster cluster = health.cluster;
        if (ordeal == Ordeal.FULL_LOAD) {
            // Simulated processors take no time, so only the lines can be saturated.
            health.members().forEach(host -> cluster.limit(host, 1_000_000, 1_000_000));
        }
        List<Map<String, String>> named = health.watch(4);
        switch (ordeal) {
            case ELECTION -> cluster.crash(cluster.leader(), false, 7 * SECOND);
            case ROLLING_RESTART -> health.members().forEach(host -> {
                cluster.handOvers().stop(host, 0, 2 * SECOND);
                named.addAll(health.watch(4));
            });
            case CHANGE_OF_MEMBERS -> {
                String type = shape.hasReplicas() ? "replica" : "acceptor";
                Host spare = health.run.host(type + "-" + shape.layout().acceptors());
                Host former = pick(health, type);
                cluster.expectAll();
                named.addAll(health.watch(1));
                health.run.propose(DirectedRun.change(List.of(spare.toString()), List.of(former.toString())), 100);
                named.addAll(health.watch(3));
                assertThat(health.members()).contains(spare).doesNotContain(former);
            }
            case LOSS, FULL_LOAD -> {
                // These last for the whole run.
            }
        }
        long delivered = cluster.delivered();
        named.addAll(health.watch(14));

        assertThat(named).as("%s of %s with seed %d", ordeal, shape, seed).allMatch(Map::isEmpty);
        assertThat(cluster.delivered()).isGreaterThan(delivered + 100);
    }

    private static Host pick(HealthRun health, String victim) {
        List<Host> fitting = health.members().stream()
                .filter(host -> victim.equals(health.cluster.leads(host) ? "leader" : host.type().label())).toList();
        return fitting.get(health.random.between(0, fitting.size() - 1));
    }
}
