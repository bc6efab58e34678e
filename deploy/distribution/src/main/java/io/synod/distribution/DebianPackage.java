package io.synod.distribution;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveOutputStream;

/** Writes a {@code .deb}: an {@code ar} archive of the format's version, what {@code dpkg} must know, and the files. */
final class DebianPackage {

    private static final String HOME = "./usr/lib/synod/";
    private static final Map<String, String> ARCHITECTURES = Map.of("amd64", "amd64", "aarch64", "arm64");
    private static final int MODE = 0100644;
    private static final int KIB = 1_024;

    private DebianPackage() {}

    /** Writes it to {@code target}; not where the runtime in it is for a platform that Debian has not. */
    static void write(Path root, String version, Content programs, Path work, Path target) throws IOException {
        String architecture = ARCHITECTURES.get(System.getProperty("os.arch"));
        if (architecture == null || !System.getProperty("os.name").equals("Linux")) {
            return;
        }
        // A tilde sorts before the end: a snapshot is older than its release.
        String debianVersion = version.replace("-", "~");
        Content files = programs.below(HOME, work.resolve("files"));
        files.addLink("./usr/bin/synod", "../lib/synod/bin/synod");
        files.addLink("./usr/share/bash-completion/completions/synod", "../../../lib/synod/completion/synod.bash");
        files.add("./usr/lib/systemd/system/synod@.service", programs.file("systemd/synod@.service"));
        files.add("./usr/share/doc/synod/copyright", programs.file("LICENSE"));

        Content control = new Content(work.resolve("control"));
        control.addAll("./", root.resolve("deploy/distribution/src/main/debian"));
        String template = Files.readString(root.resolve("deploy/distribution/src/main/debian/control"));
        control.add("./control", template.replace("@version@", debianVersion)
                .replace("@architecture@", architecture).replace("@size@", String.valueOf(kibibytes(files))));

        Path controlArchive = work.resolve("control.tar.gz");
        Path dataArchive = work.resolve("data.tar.gz");
        TarArchive.write(controlArchive, control);
        TarArchive.write(dataArchive, files);
        Path deb = target.resolve("synod_" + debianVersion + "_" + architecture + ".deb");
        try (OutputStream file = Files.newOutputStream(deb);
                ArArchiveOutputStream ar = new ArArchiveOutputStream(file)) {
            Path format = Files.writeString(work.resolve("debian-binary"), "2.0\n", StandardCharsets.US_ASCII);
            for (Path member : new Path[] {format, controlArchive, dataArchive}) {
                ar.putArchiveEntry(new ArArchiveEntry(member.getFileName().toString(), Files.size(member), 0, 0, MODE,
                        Distribution.TIME.getEpochSecond()));
                Files.copy(member, ar);
                ar.closeArchiveEntry();
            }
        }
    }

    private static long kibibytes(Content files) throws IOException {
        long bytes = 0;
        for (Path file : files.files().values()) {
            bytes += Files.isSymbolicLink(file) ? 0 : Files.size(file);
        }
        return bytes / KIB;
    }
}
