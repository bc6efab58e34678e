package io.synod.distribution;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.rocksdb.util.Environment;

/**
 * Makes the files that serve the platform of this build alone: a small Java runtime, and the storage engine with one
 * native library.
 */
public final class PlatformFiles {

    /** The modules of the JDK that the services and the command line use. */
    private static final List<String> MODULES = List.of(
            "java.se",
            // Spring, and the storage engine's buffers.
            "jdk.unsupported",
            // What metrics show of the JVM, and how an operator looks into one.
            "jdk.management", "jdk.jfr", "jdk.jcmd",
            "jdk.charsets", "jdk.naming.dns", "jdk.net", "jdk.zipfs");

    private PlatformFiles() {}

    /**
     * @param args the folder that {@link Programs} has made, and the folder in which to make {@code runtime} and
     *     {@code lib}
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path platform = Path.of(args[1]);
        Folders.replace(platform.resolve("lib"), lib -> copyStorageEngine(Path.of(args[0], "lib"), lib));
        makeRuntime(platform.resolve("runtime"));
    }

    private static void copyStorageEngine(Path from, Path to) throws IOException {
        String nativeLibrary = Environment.getJniLibraryFileName("rocksdb");
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(from, "rocksdbjni*.jar")) {
            for (Path jar : jars) {
                Jars.part(jar, to.resolve(jar.getFileName()),
                        entry -> !entry.startsWith("librocksdbjni") || entry.equals(nativeLibrary));
            }
        }
    }

    /** Links the runtime, unless an earlier build has linked it from the same JDK. */
    private static void makeRuntime(Path folder) throws IOException, InterruptedException {
        List<String> command = List.of(Path.of(System.getProperty("java.home"), "bin", "jlink").toString(),
                "--add-modules", String.join(",", MODULES), "--no-header-files", "--no-man-pages",
                // Without it a JVM starts slowly, and takes no archive of our own classes.
                "--generate-cds-archive",
                "--output", folder.toString());
        Path made = folder.resolveSibling(folder.getFileName() + ".made");
        String how = System.getProperty("java.vm.version") + "\n" + String.join(" ", command) + "\n";
        if (Files.exists(made) && Files.readString(made).equals(how)) {
            return;
        }
        Files.deleteIfExists(made);
        Folders.delete(folder);
        Process jlink = new ProcessBuilder(command).inheritIO().start();
        if (jlink.waitFor() != 0) {
            throw new IOException("jlink failed with status " + jlink.exitValue());
        }
        Files.writeString(made, how);
    }
}
