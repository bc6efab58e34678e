package io.synod.system.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All syncs of the product lie in one class, whose order of steps is tested under power cuts. */
@Tag("slow")
class FileLayerTests {

    private static final Pattern SYNC =
            Pattern.compile("java[.].*([.]force[(].*|FileDescriptor[.]sync[(][)]|StandardOpenOption[.]D?SYNC)");

    @Test
    void onlyStoreFilesSyncs() throws IOException {
        Path tools = Path.of(System.getProperty("synod.root"), "tools");
        List<Path> product = PackagesTests.modules().stream().filter(module -> !module.startsWith(tools))
                .map(module -> module.resolve("target/classes")).toList();

        List<String> syncing = new ClassFileImporter().withImportOption(RelocationTests.OWN_CLASSES)
                .importPaths(product).stream()
                .filter(type -> type.getAccessesFromSelf().stream().anyMatch(FileLayerTests::isSync))
                .map(type -> type.getName()).toList();

        // The training run stores nothing. It only loads classes of the JDK, and cannot see those of Synod.
        assertThat(syncing).containsOnly("io.synod.file.StoreFiles",
                "io.synod.service.client.training.AotTrainingRun");
    }

    private static boolean isSync(JavaAccess<?> access) {
        return SYNC.matcher(access.getTarget().getFullName()).matches();
    }
}
