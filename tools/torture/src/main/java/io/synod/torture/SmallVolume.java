package io.synod.torture;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * A small file system of its own, in a file, mounted at a directory until closed or until this process ends: a disk
 * that can be filled, halted and broken. Needs root, loop devices and {@code mkfs.ext4}.
 */
public final class SmallVolume implements AutoCloseable {

    private static final int COMMAND_SECONDS_MAX = 30;
    private static final long BROKEN_BYTES = 1 << 20;
    private static final String NO_ROOM = "No space left on device";

    private final Path directory;
    private final Path image;
    private final MachineChange mounting;
    private boolean unmounted;
    private boolean frozen;

    private SmallVolume(Path directory, Path image) {
        this.directory = directory;
        this.image = image;
        this.mounting = new MachineChange(this::unmount);
    }

    /** Returns whether this process may mount a volume, which it finds out by trying. */
    public static boolean isPossible() {
        try {
            Path directory = Files.createTempDirectory("synod-volume-");
            try {
                mount(directory.resolve("try"), 16 << 20).close();
                return true;
            } finally {
                Files.deleteIfExists(directory.resolve("try.image"));
                Files.deleteIfExists(directory.resolve("try"));
                Files.deleteIfExists(directory);
            }
        } catch (IOException | UncheckedIOException _) {
            return false;
        }
    }

    /**
     * Makes one and mounts it.
     *
     * @param directory where; made if it is missing. The file lies beside it, and stays
     * @param bytes how large
     */
    public static SmallVolume mount(Path directory, long bytes) {
        Path image = directory.resolveSibling(directory.getFileName() + ".image");
        format(image, bytes);
        return mount(directory, image);
    }

    /** Makes an empty file system of so many bytes in a file. The file takes only the room that is used. */
    public static void format(Path image, long bytes) {
        try {
            Files.createDirectories(Objects.requireNonNull(image.toAbsolutePath().getParent()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        resize(image, bytes);
        run("mkfs.ext4", "-q", "-F", "-m", "0", image.toString());
    }

    /**
     * Mounts the file system in a file. A file system that was not unmounted replays its journal, as after a power cut.
     *
     * @param directory where; made if it is missing
     */
    public static SmallVolume mount(Path directory, Path image) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        SmallVolume volume = new SmallVolume(directory, image);
        volume.mounting.make(() -> run("mount", "-o", "loop", image.toString(), directory.toString()));
        return volume;
    }

    /** Copies the file of a volume as it is, without a sync, and leaves its holes out. */
    public static void copy(Path image, Path to) {
        run("cp", "--sparse=always", image.toString(), to.toString());
    }

    /** Writes out all that the system has cached for this volume. */
    public void writeBack() {
        run("sync", "-f", directory.toString());
    }

    /**
     * Writes out the state of one moment. While others write, {@link #writeBack} may leave a hole in a file: it writes
     * a page before that page is full, and later pages too.
     */
    public synchronized void writeBackOneMoment() {
        if (!frozen) {
            freeze();
            thaw();
        }
    }

    private static void resize(Path path, long bytes) {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Takes all room but some, until {@link #free}. */
    public void fill(long bytesLeft) {
        try {
            fill(Files.getFileStore(directory).getUsableSpace(), bytesLeft);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param bytesFree the room as it was measured. The users of the volume may have taken any part of it since */
    synchronized void fill(long bytesFree, long bytesLeft) {
        requireMounted();
        if (bytesFree <= bytesLeft) {
            return;
        }
        try {
            run("fallocate", "-l", String.valueOf(bytesFree - bytesLeft), ballast().toString());
        } catch (UncheckedIOException e) {
            if (!String.valueOf(e.getMessage()).contains(NO_ROOM)) {
                throw e;
            }
            // An allocation that runs out of room keeps what it has got, which is all the room that there was.
            resize(ballast(), Math.max(0, ballast().toFile().length() - bytesLeft));
        }
    }

    /** Gives back the room that {@link #fill} took. */
    public void free() {
        try {
            Files.deleteIfExists(ballast());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path ballast() {
        return directory.resolve("ballast");
    }

    /** Anyone who writes or syncs here waits, until {@link #thaw}. */
    public synchronized void freeze() {
        requireMounted();
        run("fsfreeze", "-f", directory.toString());
        frozen = true;
    }

    /** After a signal the directory belongs to the machine's own file system, which must not be filled or frozen. */
    private void requireMounted() {
        if (unmounted) {
            throw new IllegalStateException(directory + " is not mounted any more");
        }
    }

    /** Lets writers continue. */
    public synchronized void thaw() {
        if (frozen) {
            frozen = false;
            run("fsfreeze", "-u", directory.toString());
        }
    }

    /**
     * Takes nearly all of the disk away below the file system: what is written fails with an input/output error when it
     * is synced. For good.
     */
    public void breakDisk() {
        String device = output("losetup", "-n", "-O", "NAME", "-j", image.toString()).strip();
        resize(image, BROKEN_BYTES);
        run("losetup", "-c", device);
    }

    @Override
    public void close() {
        mounting.close();
    }

    /** Unmounts the volume, even while a process that is about to end holds files open there. */
    private synchronized void unmount() {
        unmounted = true;
        thaw();
        run("umount", "-l", directory.toString());
    }

    private static void run(String... command) {
        output(command);
    }

    private static String output(String... command) {
        try {
            ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
            // The text of an error is read, so it must not be translated.
            builder.environment().put("LC_ALL", "C");
            Process process = builder.start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(COMMAND_SECONDS_MAX, TimeUnit.SECONDS) || process.exitValue() != 0) {
                process.destroyForcibly();
                throw new IOException(List.of(command) + ": " + output.strip());
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
