package io.synod.system.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What applications compile against is what {@code public-api.txt} lists: a line that goes or changes breaks one of
 * them. With {@code -Dsynod.api.rewrite=true} the list is written again.
 */
@Tag("slow")
class PublicApiTests {

    private static final Path LIST = Path.of("src", "test", "resources", "public-api.txt");
    private static final Set<String> PACKAGES = Set.of("io.synod", "io.synod.embedded", "io.synod.lock",
            "io.synod.spring", "io.synod.spring.listener", "io.synod.testing");

    @Test
    void itIsAsListed() throws IOException {
        // The packages below io.synod hold the whole product, which takes long to read.
        Pattern files = Pattern.compile(".*/(" + String.join("|", PACKAGES).replace('.', '/') + ")/[^/]+");
        List<String> lines = new ClassFileImporter().withImportOption(location -> location.matches(files))
                .importPackages(PACKAGES).stream()
                .filter(type -> PACKAGES.contains(type.getPackageName()))
                .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC)
                        || type.getModifiers().contains(JavaModifier.PROTECTED))
                .map(JavaClass::reflect).filter(PublicApiTests::isVisible).flatMap(PublicApiTests::describe).sorted()
                .toList();
        if (Boolean.getBoolean("synod.api.rewrite")) {
            Files.write(LIST, lines);
        }
        assertThat(lines)
                .as("a line that is gone or changed breaks applications; CONTRIBUTING.md says how to list what is new")
                .isEqualTo(Files.readAllLines(LIST));
    }

    @Test
    void itMentionsNoTypeOfSynodThatIsNoApi() throws IOException {
        Pattern type = Pattern.compile("(io\\.synod(?:\\.[a-z]+)*)\\.[A-Z]");
        assertThat(type.matcher(Files.readString(LIST)).results().map(found -> found.group(1)).distinct())
                .containsExactlyInAnyOrderElementsOf(PACKAGES);
    }

    @Test
    void onlyTheApiItselfUsesTheLibrarysMachinery() {
        noClasses().that().resideInAnyPackage("io.synod.lock", "io.synod.spring..", "io.synod.testing")
                .should().dependOnClassesThat().resideInAPackage("io.synod.internal..")
                .check(new ClassFileImporter().importPackages("io.synod.lock", "io.synod.spring", "io.synod.testing"));
    }

    /**
     * The pattern of {@link PackagesTests} sees only the packages below {@code io.synod}, so it would miss this cycle.
     */
    @Test
    void theMachineryDoesNotUseTheApi() {
        noClasses().should().dependOnClassesThat().resideInAnyPackage(PACKAGES.toArray(String[]::new))
                .check(new ClassFileImporter().importPackages("io.synod.internal"));
    }

    private static boolean isVisible(Class<?> type) {
        boolean visible = isVisible(type.getModifiers()) && !type.isSynthetic() && !type.isAnonymousClass();
        return visible && (type.getDeclaringClass() == null || isVisible(type.getDeclaringClass()));
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static Stream<String> describe(Class<?> type) {
        List<String> lines = new ArrayList<>(List.of(type.toGenericString()));
        boolean open = !Modifier.isFinal(type.getModifiers());
        add(lines, type.getDeclaredConstructors(), open, Constructor::toGenericString);
        add(lines, type.getDeclaredMethods(), open, Method::toGenericString);
        add(lines, type.getDeclaredFields(), open, Field::toGenericString);
        return lines.stream();
    }

    private static <M extends Member> void add(List<String> lines, M[] members, boolean open,
            Function<M, String> text) {
        Arrays.stream(members).filter(member -> !member.isSynthetic())
                .filter(member -> Modifier.isPublic(member.getModifiers())
                        || (open && Modifier.isProtected(member.getModifiers())))
                .map(text).map(line -> line.replace(" synchronized", "")).forEach(lines::add);
    }
}
