package io.synod.system.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.synod.role.Deterministic;
import io.synod.runtime.thread.Scheduler;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Keeps threads, clocks and I/O out of the state machines around the Paxos roles, and out of all of the project's
 * classes that those machines use, so that the simulation can run them.
 */
@Tag("slow")
class StateMachinesTests {

    private static final JavaClasses PRODUCT = new ClassFileImporter()
            .importPaths(Stream.of("common", "cluster", "server/storage", "server/node", "library/client")
                    .map(module -> Path.of(System.getProperty("synod.root"), module, "target/classes")).toList());

    /**
     * What is handed in, and is no part of a machine: the learners that effects name, and the application's own object
     * with the reflection that calls and stores it.
     */
    private static final List<String> HANDED_IN = List.of("io.synod.submission.StreamCalls",
            "io.synod.internal.replicate.object.ObjectCopy", "io.synod.internal.replicate.object.CommandScope",
            "io.synod.internal.state.");

    /** Returns the names of the marked classes, and of all classes of the project that they use, directly or not. */
    private static Set<String> reached(JavaClasses classes) {
        Set<String> reached = new TreeSet<>();
        ArrayDeque<JavaClass> open = new ArrayDeque<>();
        classes.stream().filter(type -> type.isAnnotatedWith(Deterministic.class)).forEach(open::add);
        for (JavaClass next = open.poll(); next != null; next = open.poll()) {
            String name = next.getName();
            if (classes.contain(name) && HANDED_IN.stream().noneMatch(name::startsWith) && reached.add(name)) {
                next.getDirectDependenciesFromSelf().stream().map(Dependency::getTargetClass)
                        .map(JavaClass::getBaseComponentType).forEach(open::add);
            }
        }
        return reached;
    }

    private static void check(JavaClasses classes) {
        Set<String> reached = reached(classes);
        RoleRules.deterministic(describe("a state machine uses", type -> reached.contains(type.getName())))
                .check(classes);
    }

    /** The simulation runs these classes in virtual time, where a real wait or clock would make a run unrepeatable. */
    @Test
    void aClassWithASchedulerHasNoOtherThreadsWaitsOrClocks() {
        Pattern unscheduled = Pattern.compile("java\\.lang\\.(System\\.(nanoTime|currentTimeMillis)"
                + "|Thread\\.(sleep|start|join|ofPlatform|ofVirtual)|Object\\.wait)|.*\\.LockSupport\\..*"
                + "|.*\\.TimeUnit\\.(sleep|timedWait)|.*\\.CompletableFuture\\.(get|join)");
        List<JavaClass> scheduled = PRODUCT.stream().filter(type -> type.getFields().stream()
                .anyMatch(field -> field.getRawType().isEquivalentTo(Scheduler.class)))
                .filter(type -> !type.isInterface()).toList();

        assertThat(scheduled).extracting(JavaClass::getSimpleName).contains("Eraser", "DurableLearnerStore");
        assertThat(scheduled.stream().flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                .filter(call -> unscheduled.matcher(call.getTargetOwner().getName() + "." + call.getName()).matches()))
                .isEmpty();
    }

    @Test
    void stateMachinesAndAllThatTheyUseAreDeterministic() {
        check(PRODUCT);
        Set<String> reached = reached(PRODUCT);
        noClasses().that(describe("a state machine uses", (JavaClass type) -> reached.contains(type.getName())))
                .should().callMethodWhere(target(owner(name("io.synod.submission.StreamCalls"))))
                .because("a machine asks a learner by an effect").check(PRODUCT);
    }

    @Test
    void whatDecidesAroundTheRolesIsMarked() {
        assertThat(PRODUCT.stream().filter(type -> type.isAnnotatedWith(Deterministic.class))
                .map(JavaClass::getSimpleName)).contains("SubmissionMachine", "CopyMachine", "ObjectMachine",
                        "Acquisition",
                        "LeaseTerm", "ConsumerLoop", "LogCursor", "CatchUp", "CheckpointExchange", "ObjectKeeping",
                        "RetainedLog");
    }

    @Deterministic
    static final class Machine {
        long now() {
            return new ArchitectureTests.Impure().clock();
        }
    }

    @Test
    void aClockIsSeenAlsoInAClassThatAMachineOnlyUses() {
        JavaClasses classes = new ClassFileImporter().importClasses(Machine.class, ArchitectureTests.Impure.class);
        assertThatThrownBy(() -> check(classes)).isInstanceOf(AssertionError.class).hasMessageContaining("No clock");
    }
}
