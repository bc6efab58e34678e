package io.synod.distribution;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes jars anew, without some of what is in them, or with another manifest. */
final class Jars {

    /** The time that every entry bears, so that the same sources make the same bytes. */
    static final Instant TIME = Instant.parse("2026-01-01T00:00:00Z");

    private Jars() {}

    /** Copies a jar so that {@code java -jar} runs it with these libraries beside it. */
    static void program(Path from, Path to, String mainClass, List<String> libraries) throws IOException {
        try (JarFile jar = new JarFile(from.toFile())) {
            Manifest manifest = jar.getManifest();
            manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, mainClass);
            manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, String.join(" ", libraries));
            copy(jar, to, _ -> true, manifest);
        }
    }

    /** Copies the entries whose names are wanted. */
    static void part(Path from, Path to, Predicate<String> wanted) throws IOException {
        try (JarFile jar = new JarFile(from.toFile())) {
            copy(jar, to, wanted, jar.getManifest());
        }
    }

    private static void copy(JarFile jar, Path to, Predicate<String> wanted, Manifest manifest) throws IOException {
        try (OutputStream file = Files.newOutputStream(to); ZipOutputStream zip = new ZipOutputStream(file)) {
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            manifest.write(text);
            put(zip, JarFile.MANIFEST_NAME, text.toByteArray());
            for (ZipEntry entry : jar.stream().toList()) {
                String name = entry.getName();
                if (!name.equals(JarFile.MANIFEST_NAME) && wanted.test(name)) {
                    try (InputStream stream = jar.getInputStream(entry)) {
                        put(zip, name, stream.readAllBytes());
                    }
                }
            }
        }
    }

    private static void put(ZipOutputStream zip, String name, byte[] bytes) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(LocalDateTime.ofInstant(TIME, ZoneOffset.UTC));
        zip.putNextEntry(entry);
        zip.write(bytes);
        zip.closeEntry();
    }
}
