package io.synod.system.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** {@code protocol <- role <- link <- runtime <- udp}: arrows go only this way, and roles see only the first two. */
@Tag("slow")
class ArchitectureTests {

    private static final JavaClasses COMMON = new ClassFileImporter()
            .importPath(Path.of(System.getProperty("synod.root"), "common/target/classes"));

    @Test
    void theClassesAreThere() {
        assertThat(COMMON.size()).isGreaterThan(100);
    }

    @ParameterizedTest
    @CsvSource({"io.synod.protocol.., io.synod.role..", "io.synod.role.., io.synod.link..",
            "io.synod.link.., io.synod.runtime..", "io.synod.role.., io.synod.runtime..",
            "io.synod.runtime.., io.synod.udp.."})
    void arrowsGoOneWay(String below, String above) {
        noClasses().that().resideInAPackage(below).should().dependOnClassesThat().resideInAPackage(above)
                .check(COMMON);
    }

    @ParameterizedTest
    @ValueSource(strings = {"acceptor", "proposer", "learner"})
    void aRoleIsAStateMachineAndNothingElse(String role) {
        RoleRules.pureRole("io.synod." + role + "..").check(COMMON);
    }

    @Test
    void theClientIsAStateMachineAroundALearner() {
        RoleRules.pureRole("io.synod.client..", "io.synod.learner..").check(COMMON);
    }

    @Test
    void commonHasTheProtocolAndNothingElse() {
        assertThat(COMMON.stream().map(type -> type.getPackageName().split("\\.", -1)[2]).distinct())
                .containsExactlyInAnyOrder("protocol", "role", "acceptor", "proposer", "learner", "client", "link",
                        "runtime", "udp");
        noClasses().should().dependOnClassesThat().resideInAPackage("java.net.http..").check(COMMON);
    }

    @ParameterizedTest
    @ValueSource(strings = {"common", "cluster"})
    void aModuleOfApplicationsNeedsOnlyTheJdkAndItsRelocatedLibraries(String module) {
        noClasses().should().dependOnClassesThat()
                .resideOutsideOfPackages("java..", "io.synod..", "javax..", "jdk.jfr", "org.jspecify..", "")
                .because("applications, the simulation and the command line use it without Spring, Micrometer"
                        + " or a logger")
                .check(new ClassFileImporter().withImportOption(RelocationTests.OWN_CLASSES)
                        .importPath(Path.of(System.getProperty("synod.root"), module, "target/classes")));
    }

    @Test
    void onlyActivitiesUseTheFlightRecorder() {
        noClasses().that().haveNameNotMatching("io.synod.runtime.thread.Activities([$].*)?")
                .should().dependOnClassesThat().resideInAPackage("jdk.jfr")
                .because("an application's runtime may lack that module, and only Activities checks for it")
                .check(COMMON);
    }

    @Test
    void protocolRoleAndLinkAreDeterministic() {
        RoleRules.deterministic("io.synod.protocol..", "io.synod.role..", "io.synod.link..").check(COMMON);
    }

    @Test
    void onlyTheLoopReadsAClockBelowTheShell() {
        noClasses().that().resideInAnyPackage("io.synod.protocol..", "io.synod.role..", "io.synod.runtime..").and()
                .doNotHaveSimpleName("EventLoop").and().doNotHaveSimpleName("SystemScheduler")
                .should().callMethod(System.class, "nanoTime").orShould()
                .callMethod(System.class, "currentTimeMillis")
                .because("production and simulation drive the same node, each by its own clock")
                .check(COMMON);
    }

    /** A class that breaks each rule, to see that the rules can see. */
    static class Impure {
        private final Map<String, String> unordered = new HashMap<>();

        long clock() {
            return System.nanoTime();
        }

        java.time.Instant instant() {
            return java.time.Instant.EPOCH;
        }

        double random() {
            return new java.util.Random().nextInt() + Math.random();
        }

        Map<String, String> map() {
            return unordered;
        }

        List<String> order() {
            return new ArrayList<>(Set.of("a", "b"));
        }

        synchronized void lock() {
            new ReentrantLock().lock();
        }

        void io(Path path) {
            LoggerFactory.getLogger(Impure.class).info("{}", path);
        }
    }

    @ParameterizedTest
    @CsvSource({"the time is an argument", "a java.util.random.RandomGenerator is handed in",
            "use an array", "List.of, EnumSet", "one thread calls a role", "No threads", "the node carries it out",
            "no Spring, Micrometer or logger"})
    void eachBanIsSeenAndSaysWhatToUseInstead(String text) {
        JavaClasses impure = new ClassFileImporter().importClasses(Impure.class);
        ArchRule rule = RoleRules.pureRole("io.synod.system.architecture");
        assertThatThrownBy(() -> rule.check(impure)).isInstanceOf(AssertionError.class).hasMessageContaining(text);
    }
}
