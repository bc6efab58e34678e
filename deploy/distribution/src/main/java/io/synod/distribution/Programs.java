package io.synod.distribution;

import io.synod.cli.CompletionCommand;
import io.synod.cli.SynodCommand;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Lays out the programs in {@code target/programs}. A checkout runs them from there, and the archives are packed from
 * there.
 *
 * <p>
 * The folder {@code lib} has each library once. For each program it has a {@code synod-NAME.jar} whose manifest lists
 * the libraries that the program needs. So {@code java -jar} runs the program, and libraries that another version left
 * in the folder do not matter.
 */
public final class Programs {

    private static final List<String> SERVICES = List.of("acceptor", "proposer", "learner", "client", "replica");
    private static final String LIBRARIES = "BOOT-INF/lib/";
    /** This library only unpacks an executable jar, and the layout has no such jar. */
    private static final String UNPACKER = "spring-boot-jarmode-tools";

    private final Path lib;
    /** The checksums of the libraries in {@link #lib}, by name. */
    private final Map<String, Long> checksums = new HashMap<>();

    private Programs(Path lib) {
        this.lib = lib;
    }

    /**
     * Lays out what the build has packaged. The class path of this process must have the command line and the tools as
     * jars.
     *
     * @param args the root of the project, its version, and the folder to make
     */
    public static void main(String[] args) throws IOException {
        Path root = Path.of(args[0]);
        String version = args[1];
        Folders.replace(Path.of(args[2]), folder -> {
            Programs programs = new Programs(Files.createDirectory(folder.resolve("lib")));
            for (String role : SERVICES) {
                programs.addService(role,
                        root.resolve(role + "-service/target/synod-" + role + "-service-" + version + "-exec.jar"));
            }
            programs.addProgram("cli", version);
            programs.addProgram("simulation", version);
            programs.addTorture(version);
            Files.copy(root.resolve("cli/src/main/resources/io/synod/cli/cluster/service.options"),
                    folder.resolve("lib/service.options"));
            Files.writeString(Files.createDirectory(folder.resolve("completion")).resolve("synod.bash"),
                    CompletionCommand.script());
        });
    }

    private void addService(String role, Path packaged) throws IOException {
        try (JarFile jar = new JarFile(packaged.toFile())) {
            List<String> names = new ArrayList<>();
            for (JarEntry entry : jar.stream().filter(entry -> isLibrary(entry.getName())).toList()) {
                String name = entry.getName().substring(LIBRARIES.length());
                names.add(name);
                addLibrary(name, entry.getCrc(), jar.getInputStream(entry));
            }
            names.sort(null);
            Jars.program(Path.of(packaged + ".original"), lib.resolve("synod-" + role + ".jar"),
                    jar.getManifest().getMainAttributes().getValue("Start-Class"), names);
        }
    }

    private static boolean isLibrary(String name) {
        return name.startsWith(LIBRARIES) && name.endsWith(".jar") && !name.startsWith(LIBRARIES + UNPACKER);
    }

    /**
     * Adds a program whose manifest names its libraries already. Its jar bears the time of this build, which the script
     * looks at.
     */
    private void addProgram(String program, String version) throws IOException {
        Path packaged = onClassPath("synod-" + program + "-" + version + ".jar");
        for (String name : libraries(packaged)) {
            addLibrary(name);
        }
        Files.write(lib.resolve("synod-" + program + ".jar"), Files.readAllBytes(packaged));
    }

    /** The torture depends on the command line, which the folder already has under the name of a program. */
    private void addTorture(String version) throws IOException {
        Path packaged = onClassPath("synod-torture-" + version + ".jar");
        List<String> names = new ArrayList<>(libraries(packaged));
        names.remove("synod-cli-" + version + ".jar");
        for (String name : names) {
            addLibrary(name);
        }
        names.addFirst("synod-cli.jar");
        Jars.program(packaged, lib.resolve("synod-torture.jar"), SynodCommand.class.getName(), names);
    }

    private static List<String> libraries(Path packaged) throws IOException {
        try (JarFile jar = new JarFile(packaged.toFile())) {
            return List.of(jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH).split(" "));
        }
    }

    private void addLibrary(String name) throws IOException {
        Path library = onClassPath(name);
        CRC32 checksum = new CRC32();
        checksum.update(Files.readAllBytes(library));
        addLibrary(name, checksum.getValue(), Files.newInputStream(library));
    }

    /**
     * A library always bears the same time, because the JVM refuses a cache of classes once the time of one of its jars
     * changes.
     */
    private void addLibrary(String name, long checksum, InputStream content) throws IOException {
        try (content) {
            Long known = checksums.putIfAbsent(name, checksum);
            if (known == null) {
                Files.copy(content, lib.resolve(name));
                Files.setLastModifiedTime(lib.resolve(name), FileTime.from(Jars.TIME));
            } else if (known != checksum) {
                throw new IOException(
                        "programs were packaged with different libraries of the name " + name + "; build all of them");
            }
        }
    }

    private static Path onClassPath(String name) throws IOException {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(Path::of)
                .filter(jar -> jar.endsWith(name)).findFirst()
                .orElseThrow(() -> new IOException(name + " is not among the dependencies of the distribution"));
    }
}
