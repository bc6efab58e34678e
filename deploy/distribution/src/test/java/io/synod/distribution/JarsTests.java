package io.synod.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarsTests {

    @TempDir
    private Path temporary;

    private Path jar(String... names) throws IOException {
        Path jar = temporary.resolve("from.jar");
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, "7");
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream stream = new JarOutputStream(file, manifest)) {
            for (String name : names) {
                stream.putNextEntry(new ZipEntry(name));
                stream.write(name.getBytes(StandardCharsets.UTF_8));
            }
        }
        return jar;
    }

    @Test
    void aProgramNamesItsMainClassAndItsLibrariesAndKeepsTheRest() throws IOException {
        Path program = temporary.resolve("to.jar");
        List<String> libraries = List.of("a-name-that-is-rather-long-1.0.0-SNAPSHOT.jar",
                "another-name-that-is-rather-long-2.0.0.jar");
        Jars.program(jar("A.class"), program, "io.synod.Main", libraries);
        try (JarFile file = new JarFile(program.toFile())) {
            Attributes attributes = file.getManifest().getMainAttributes();
            assertThat(attributes.getValue(Attributes.Name.MAIN_CLASS)).isEqualTo("io.synod.Main");
            assertThat(attributes.getValue(Attributes.Name.CLASS_PATH)).isEqualTo(String.join(" ", libraries));
            assertThat(attributes.getValue(Attributes.Name.IMPLEMENTATION_VERSION)).isEqualTo("7");
            assertThat(file.getEntry("A.class")).isNotNull();
        }
    }

    @Test
    void aPartHasWhatIsWanted() throws IOException {
        Path part = temporary.resolve("to.jar");
        Jars.part(jar("A.class", "one.so", "two.so"), part, name -> !name.equals("two.so"));
        try (JarFile file = new JarFile(part.toFile())) {
            assertThat(file.stream().map(ZipEntry::getName))
                    .containsExactly(JarFile.MANIFEST_NAME, "A.class", "one.so");
        }
    }
}
