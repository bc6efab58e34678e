package io.synod.system.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * All syncs of the product lie in one class, whose order of steps is tested under power cuts. That class also makes the
 * directories, which it closes to other users.
 */
@Tag("slow")
class FileLayerTests {

    private static final Pattern SYNC =
            Pattern.compile("java[.].*([.]force[(].*|FileDescriptor[.]sync[(][)]|StandardOpenOption[.]D?SYNC)");
    private static final Pattern NEW_DIRECTORY =
            Pattern.compile("java[.].*[.](Files[.]createDirector(y|ies)|File[.]mkdirs?)[(].*");

    @Test
    void onlyStoreFilesSyncsAndMakesDirectories() throws IOException {
        Path tools = Path.of(System.getProperty("synod.root"), "tools");
        List<Path> modules = PackagesTests.modules().stream().filter(module -> !module.startsWith(tools))
                .map(module -> module.resolve("target/classes")).toList();
        JavaClasses product =
                new ClassFileImporter().withImportOption(RelocationTests.OWN_CLASSES).importPaths(modules);

        // The training run stores nothing. It only loads classes of the JDK, and cannot see those of Synod.
        assertThat(using(SYNC, product)).containsOnly("io.synod.file.StoreFiles",
                "io.synod.service.client.training.AotTrainingRun");
        // The archives and the cache of classes hold programs, and no values.
        assertThat(using(NEW_DIRECTORY, product)).filteredOn(name -> !name.startsWith("io.synod.distribution."))
                .containsOnly("io.synod.file.StoreFiles", "io.synod.cli.cluster.ClassArchive");
    }

    private static List<String> using(Pattern member, JavaClasses classes) {
        return classes.stream().filter(type -> type.getAccessesFromSelf().stream()
                .anyMatch(access -> member.matcher(access.getTarget().getFullName()).matches()))
                .map(type -> type.getName()).toList();
    }
}
