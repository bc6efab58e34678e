package io.synod.distribution;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.rocksdb.util.Environment;

/**
 * The folder {@code lib}: each library once, whoever needs it, and for each service a {@code synod-ROLE.jar} whose manifest lists those
 * that it needs. So {@code java -jar} runs it, and libraries that another version left in the folder do not matter.
 */
final class Programs {

    private static final List<String> SERVICES = List.of("acceptor", "proposer", "learner", "client", "replica");
    private static final String LIBRARIES = "BOOT-INF/lib/";
    /** Unpacks the executable jar, which is not here. */
    private static final String UNPACKER = "spring-boot-jarmode-tools";
    private static final String STORAGE_ENGINE = "lib/rocksdbjni";

    private final Path root;
    private final String version;
    private final Content content;
    /** The checksums of the libraries, by name. */
    private final Map<String, Long> known = new HashMap<>();

    private Programs(Path root, String version, Content content) {
        this.root = root;
        this.version = version;
        this.content = content;
    }

    /** Adds the programs that the build of the project under {@code root} has packaged. */
    static void add(Path root, String version, Content content) throws IOException {
        Programs programs = new Programs(root, version, content);
        for (String role : SERVICES) {
            programs.addService(role);
        }
        programs.addSimulation();
    }

    private void addService(String role) throws IOException {
        String module = "synod-" + role + "-service-";
        Path packaged = root.resolve(role + "-service/target").resolve(module + version + "-exec.jar");
        try (JarFile jar = new JarFile(packaged.toFile())) {
            String mainClass = jar.getManifest().getMainAttributes().getValue("Start-Class");
            Jars.program(Path.of(packaged + ".original"), content.newFile("lib/synod-" + role + ".jar"), mainClass,
                    addLibraries(jar));
        }
    }

    private List<String> addLibraries(JarFile jar) throws IOException {
        List<String> names = new ArrayList<>();
        for (JarEntry entry : jar.stream().filter(entry -> isLibrary(entry.getName())).toList()) {
            String name = entry.getName().substring(LIBRARIES.length());
            names.add(name);
            Long same = known.putIfAbsent(name, entry.getCrc());
            if (same == null) {
                try (InputStream library = jar.getInputStream(entry)) {
                    Files.copy(library, content.newFile("lib/" + name));
                }
            } else if (same != entry.getCrc()) {
                throw new IllegalStateException(
                        "services were packaged with different libraries of the name " + name + "; build all of them");
            }
        }
        names.sort(null);
        return names;
    }

    private static boolean isLibrary(String name) {
        return name.startsWith(LIBRARIES) && name.endsWith(".jar") && !name.startsWith(LIBRARIES + UNPACKER);
    }

    /** It has a class path of its own, without Spring. */
    private void addSimulation() throws IOException {
        List<String> libraries = content.files().keySet().stream().map(name -> name.substring("lib/".length()))
                .filter(name -> name.startsWith("synod-common-") || name.startsWith("picocli-")).toList();
        Jars.program(root.resolve("tools/simulation/target/synod-simulation-" + version + ".jar"),
                content.newFile("lib/synod-simulation.jar"), "io.synod.simulation.SimulateCommand", libraries);
    }

    /** Leaves of the storage engine's native libraries only that for the platform of this build. */
    static void keepThisPlatform(Content content) throws IOException {
        String native_ = Environment.getJniLibraryFileName("rocksdb");
        for (String name : List.copyOf(content.files().keySet())) {
            if (name.startsWith(STORAGE_ENGINE)) {
                Path whole = content.file(name);
                Jars.part(whole, content.newFile(name),
                        entry -> !entry.startsWith("librocksdbjni") || entry.equals(native_));
            }
        }
    }
}
