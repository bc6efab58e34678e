package io.synod.system.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Some records of the protocol write out {@code equals}, so the compiler would not add a new component to that method.
 */
@Tag("slow")
class RecordsTests {

    @Test
    void aWrittenEqualsReadsEveryComponent() {
        List<JavaMethod> written = new ClassFileImporter()
                .importPaths(Path.of(System.getProperty("synod.root"), "common/target/classes"),
                        Path.of(System.getProperty("synod.root"), "cluster/target/classes"))
                .stream()
                .filter(JavaClass::isRecord).map(type -> type.getMethod("equals", Object.class))
                // The compiler marks the methods that it generates as final.
                .filter(method -> !method.getModifiers().contains(JavaModifier.FINAL)).toList();

        assertThat(written).isNotEmpty().allSatisfy(method -> assertThat(method.getFieldAccesses())
                .extracting(JavaFieldAccess::getName).containsAll(components(method.getOwner())));
    }

    private static List<String> components(JavaClass type) {
        return type.getFields().stream().filter(field -> !field.getModifiers().contains(JavaModifier.STATIC))
                .map(JavaField::getName).toList();
    }
}
