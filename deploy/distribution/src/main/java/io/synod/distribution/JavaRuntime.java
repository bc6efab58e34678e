package io.synod.distribution;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A small Java runtime for the platform of this build, with what the services and the command line use of the JDK. */
final class JavaRuntime {

    private static final List<String> MODULES = List.of(
            "java.se",
            // Spring, and the storage engine's buffers.
            "jdk.unsupported",
            // What metrics show of the JVM, and how an operator looks into one.
            "jdk.management", "jdk.jfr", "jdk.jcmd",
            "jdk.charsets", "jdk.naming.dns", "jdk.net", "jdk.zipfs");

    private JavaRuntime() {}

    /** Makes it in a folder, unless an earlier build of the same JDK has. */
    static void make(Path folder) throws IOException, InterruptedException {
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
        delete(folder);
        Process jlink = new ProcessBuilder(command).inheritIO().start();
        if (jlink.waitFor() != 0) {
            throw new IOException("jlink failed with status " + jlink.exitValue());
        }
        Files.writeString(made, how);
    }

    /** Deletes a folder with all that is in it, if it is there. */
    static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
