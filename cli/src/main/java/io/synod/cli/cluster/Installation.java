package io.synod.cli.cluster;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.protocol.NodeType;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says where the programs of the services are, and which Java runs them. A checkout and an unpacked archive both have
 * one folder {@code lib}, in which the manifest of {@code synod-ROLE.jar} names the role's main class and libraries.
 *
 * @param lib the folder of the programs and their libraries
 * @param script the script {@code synod} that started this command
 * @param cache the folder in which this user may keep what makes starts fast
 */
public record Installation(Path lib, Path script, Path cache) {

    /** Reads the paths that the script has passed. */
    public static Installation current() {
        return new Installation(passed("synod.root").resolve("lib"), passed("synod.script"), passed("synod.cache"));
    }

    private static Path passed(String property) {
        String path = System.getProperty(property);
        if (path == null) {
            throw new CommandFailure(ExitStatus.USAGE, "this command must be started by the script synod");
        }
        return Path.of(path);
    }

    /** The Java that runs this command runs the services too. */
    public static Path java() {
        return Path.of(System.getProperty("java.home"), "bin", "java");
    }

    /** Returns the jar with a service's own classes. */
    Path application(NodeType type) {
        return lib.resolve("synod-" + type + ".jar");
    }

    /** Returns the main class of a service. */
    String applicationClass(NodeType type) {
        return attribute(type, Attributes.Name.MAIN_CLASS);
    }

    /** Returns a service's libraries, in order. */
    List<Path> libraries(NodeType type) {
        return Stream.of(attribute(type, Attributes.Name.CLASS_PATH).split(" ")).map(lib::resolve).toList();
    }

    private String attribute(NodeType type, Attributes.Name name) {
        Path jar = application(type);
        if (!Files.exists(jar)) {
            throw new CommandFailure(ExitStatus.FAILED, jar + " is missing; build or unpack the programs again");
        }
        try (JarFile file = new JarFile(jar.toFile())) {
            Manifest manifest = file.getManifest();
            String value = manifest == null ? null : manifest.getMainAttributes().getValue(name);
            if (value == null) {
                throw new CommandFailure(ExitStatus.FAILED,
                        jar + " has no " + name + "; build or unpack the programs again");
            }
            return value;
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot read " + jar + ": " + e.getMessage(), e);
        }
    }

    /** Returns the arguments of {@code java} that name a service's classes. The service's own arguments follow them. */
    List<String> program(NodeType type, @Nullable ClassArchive archive) {
        List<String> words = new ArrayList<>(archive == null ? List.of() : List.of("-XX:AOTCache=" + archive.file()));
        words.addAll(List.of("-cp", classPath(type, archive), applicationClass(type)));
        return words;
    }

    /** Returns the class path of a service. It begins with the jars of the class archive, if there is one. */
    public String classPath(NodeType type, @Nullable ClassArchive archive) {
        List<Path> path = new ArrayList<>(archive == null ? List.of() : archive.classPath());
        List<Path> libraries = new ArrayList<>(libraries(type));
        libraries.removeAll(path);
        path.addAll(libraries);
        path.add(application(type));
        return joined(path);
    }

    static String joined(List<Path> path) {
        return String.join(File.pathSeparator, path.stream().map(Path::toString).toList());
    }
}
