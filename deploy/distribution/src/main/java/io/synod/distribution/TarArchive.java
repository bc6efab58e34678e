package io.synod.distribution;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/** Writes a {@code .tar.gz} whose bytes follow from its content alone: not from who builds it, when, or in what order files are found. */
final class TarArchive {

    private static final int PROGRAM = 0755;
    private static final int FILE = 0644;
    /** Most of it are jars, which no effort makes smaller. */
    private static final int COMPRESSION = 3;

    private TarArchive() {}

    static void write(Path archive, Content content) throws IOException {
        GzipParameters parameters = new GzipParameters();
        parameters.setCompressionLevel(COMPRESSION);
        try (OutputStream file = new BufferedOutputStream(Files.newOutputStream(archive));
                TarArchiveOutputStream tar = new TarArchiveOutputStream(
                        new GzipCompressorOutputStream(file, parameters), "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            Set<String> folders = new HashSet<>();
            for (Map.Entry<String, Path> entry : content.files().entrySet()) {
                addFolders(tar, entry.getKey(), folders);
                add(tar, entry.getKey(), entry.getValue());
            }
        }
    }

    /** Adds the folders of a file that are not there yet, the outer ones first. */
    private static void addFolders(TarArchiveOutputStream tar, String name, Set<String> known)
            throws IOException {
        for (int end = name.indexOf('/'); end >= 0; end = name.indexOf('/', end + 1)) {
            String folder = name.substring(0, end + 1);
            if (known.add(folder)) {
                put(tar, new TarArchiveEntry(folder), PROGRAM);
                tar.closeArchiveEntry();
            }
        }
    }

    private static void add(TarArchiveOutputStream tar, String name, Path file) throws IOException {
        if (Files.isSymbolicLink(file)) {
            TarArchiveEntry link = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
            link.setLinkName(Files.readSymbolicLink(file).toString());
            put(tar, link, PROGRAM);
        } else {
            TarArchiveEntry entry = new TarArchiveEntry(name);
            entry.setSize(Files.size(file));
            put(tar, entry, Files.isExecutable(file) ? PROGRAM : FILE);
            Files.copy(file, tar);
        }
        tar.closeArchiveEntry();
    }

    private static void put(TarArchiveOutputStream tar, TarArchiveEntry entry, int mode)
            throws IOException {
        entry.setMode(mode);
        entry.setLastModifiedTime(FileTime.from(Distribution.TIME));
        entry.setIds(0, 0);
        entry.setNames("root", "root");
        tar.putArchiveEntry(entry);
    }
}
