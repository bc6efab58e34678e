package io.synod.system.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An application must never meet the libraries that {@code synod-cluster} and {@code synod-client} carry. */
@Tag("slow")
class RelocationTests {

    /** Leaves out the relocated libraries, to which the project's rules do not apply. */
    static final ImportOption OWN_CLASSES = location -> !location.contains("/io/synod/shaded/");

    private static final String SHADED = "io.synod.shaded.";

    private static final JavaClasses CLASSES = new ClassFileImporter().importPaths(
            Path.of(System.getProperty("synod.root"), "cluster/target/classes"),
            Path.of(System.getProperty("synod.root"), "library/client/target/classes"));

    @Test
    void noClassHasOrUsesTheOriginalNameOfALibrary() {
        assertThat(CLASSES).extracting(JavaClass::getName).allMatch(name -> name.startsWith("io.synod."));
        noClasses().should().dependOnClassesThat().resideInAnyPackage("tools.jackson..", "org.yaml..",
                "org.objectweb..").check(CLASSES);
    }

    @Test
    void theLibrariesNeedNoFurtherModuleOfTheJdk() {
        noClasses().that().resideInAPackage(SHADED + ".").should().dependOnClassesThat()
                .resideInAnyPackage("java.beans..", "java.sql..", "java.util.logging..", "javax..")
                .because("the descriptors of the modules do not require them").check(CLASSES);
    }

    @Test
    void oneClassForEachFormatUsesALibrary() {
        assertThat(CLASSES.stream().filter(type -> !type.getName().startsWith(SHADED))
                .filter(type -> type.getDirectDependenciesFromSelf().stream()
                        .anyMatch(dependency -> dependency.getTargetClass().getName().startsWith(SHADED)))
                .map(type -> type.getName().replaceAll(".*\\.|\\$.*", "")).distinct())
                .containsExactlyInAnyOrder("JsonObject", "YamlText", "TextFile", "ConstructorEffects");
    }
}
