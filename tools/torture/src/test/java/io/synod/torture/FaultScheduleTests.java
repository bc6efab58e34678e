package io.synod.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cli.cluster.ServiceName;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.torture.Fault.Kind;
import io.synod.torture.cluster.ClusterShape;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FaultScheduleTests {

    private static final long MINUTE = 60_000;
    private static final long MILLIS = 30 * MINUTE;
    private static final int SEEDS = 20;

    private static List<Fault> draw(ClusterShape shape, long seed, long millis) {
        return FaultSchedule.draw(seed, millis, shape.plan("test", 0).services());
    }

    private static List<Fault> ofAllSeeds(ClusterShape shape, Kind... kinds) {
        return LongStream.range(0, SEEDS).mapToObj(seed -> draw(shape, seed, MILLIS)).flatMap(List::stream)
                .filter(fault -> List.of(kinds).contains(fault.kind())).toList();
    }

    private static long count(List<ServiceName> services, RoleType role) {
        return services.stream().filter(service -> service.type() != NodeType.CLIENT && service.type().hosts(role))
                .distinct().count();
    }

    @Test
    void aSeedGivesTheSameFaultsAndAnotherSeedOthers() {
        assertThat(draw(ClusterShape.ROLES, 7, MILLIS)).isEqualTo(draw(ClusterShape.ROLES, 7, MILLIS))
                .isNotEqualTo(draw(ClusterShape.ROLES, 8, MILLIS));
    }

    @Test
    void aLongerRunBeginsAsAShorterOne() {
        List<Fault> shorter = draw(ClusterShape.ROLES, 7, MILLIS / 10);

        assertThat(draw(ClusterShape.ROLES, 7, MILLIS).subList(0, shorter.size())).isEqualTo(shorter);
    }

    @ParameterizedTest
    @EnumSource
    void halfAnHourHasEveryKindSeveralTimesAndThreeMinutesHaveItOnce(ClusterShape shape) {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Kind> kinds = draw(shape, seed, MILLIS).stream().map(Fault::kind).toList();

            assertThat(EnumSet.allOf(Kind.class))
                    .allSatisfy(kind -> assertThat(kinds).filteredOn(kind::equals).hasSizeGreaterThanOrEqualTo(3));
            assertThat(draw(shape, seed, 3 * MINUTE)).extracting(Fault::kind).containsAll(EnumSet.allOf(Kind.class));
        }
    }

    @Test
    void aRestoreHasTheBackupThatItsKindNames() {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Kind> kinds =
                    draw(ClusterShape.ROLES, seed, MILLIS).stream().map(Fault::kind).filter(Kind::isProcedure)
                            .filter(kind -> kind != Kind.DAMAGE && kind != Kind.SHRINK).toList();

            assertThat(kinds.getFirst()).isEqualTo(Kind.BACKUP);
            for (int i = 1; i < kinds.size(); i++) {
                if (kinds.get(i) == Kind.RESTORE || kinds.get(i) == Kind.RESTORE_AGAIN) {
                    assertThat(kinds.get(i - 1))
                            .isEqualTo(kinds.get(i) == Kind.RESTORE ? Kind.BACKUP : Kind.RESTORE_OLDER);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aPartitionCutsOffOneOfEachRoleAndARecoveryFollowsTheLossOfTwoAcceptors(ClusterShape shape) {
        assertThat(ofAllSeeds(shape, Kind.PARTITION)).isNotEmpty().allSatisfy(fault -> assertThat(
                List.of(RoleType.ACCEPTOR, RoleType.PROPOSER, RoleType.LEARNER))
                .allMatch(role -> count(fault.victims(), role) == 1));
        assertThat(ofAllSeeds(shape, Kind.RECOVER)).isNotEmpty()
                .allMatch(fault -> count(fault.victims(), RoleType.ACCEPTOR) == 2);
    }

    @Test
    void proposersAndClientServicesHangThroughRecoveriesAndOnlyClientServicesThroughRestores() {
        assertThat(ofAllSeeds(ClusterShape.ROLES, Kind.RECOVER)).flatMap(Fault::hung).map(ServiceName::toString)
                .containsOnly("proposer-0", "proposer-1", "client-0");
        assertThat(ofAllSeeds(ClusterShape.ROLES, Kind.RESTORE, Kind.RESTORE_OLDER, Kind.RESTORE_AGAIN))
                .flatMap(Fault::hung)
                .map(ServiceName::toString).containsOnly("client-0");
    }

    @Test
    void acceptorsAndLearnersLoseWhatTheyKeep() {
        assertThat(ofAllSeeds(ClusterShape.ROLES, Kind.WIPE)).flatMap(Fault::victims).map(ServiceName::toString)
                .containsOnly("acceptor-0", "acceptor-1", "acceptor-2", "learner-0", "learner-1");
    }

    @Test
    void membersOfEveryRoleAreReplacedButNotTheAcceptorWhoseDiskIsSmall() {
        assertThat(ofAllSeeds(ClusterShape.ROLES, Kind.REPLACE, Kind.REPLACE_LOST)).flatMap(Fault::victims)
                .map(ServiceName::toString)
                .containsOnly("acceptor-0", "acceptor-1", "proposer-0", "proposer-1", "learner-0", "learner-1");
        assertThat(ofAllSeeds(ClusterShape.ROLES, Kind.FILL)).flatMap(Fault::victims).map(ServiceName::toString)
                .containsOnly("acceptor-2");
    }
}
