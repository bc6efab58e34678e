package io.synod.cli.shared;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets commands take turns with a directory. The system gives the lock up when its process ends, so none is ever left
 * behind.
 */
public final class CommandLock implements AutoCloseable {

    private static final Duration WAIT_MAX = Duration.ofMinutes(10);
    private static final Duration LOOK = Duration.ofMillis(100);

    private final @Nullable FileChannel channel;

    private CommandLock(@Nullable FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Waits until no other command has the lock.
     *
     * @param file made if it is missing
     * @param say is told that the command waits
     * @throws CommandFailure if another command keeps the lock for long
     */
    public static CommandLock toWrite(Path file, Consumer<String> say) throws IOException {
        return take(FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE), false, file, say);
    }

    /**
     * As {@link #toWrite}, but other readers may have the lock too. It writes nothing, and takes no lock where the file
     * is missing.
     */
    public static CommandLock toRead(Path file, Consumer<String> say) throws IOException {
        return Files.exists(file) ? take(FileChannel.open(file, StandardOpenOption.READ), true, file, say)
                : new CommandLock(null);
    }

    private static CommandLock take(FileChannel channel, boolean shared, Path file, Consumer<String> say)
            throws IOException {
        try {
            if (!tryLock(channel, shared)) {
                say.accept("waiting for another command, which has locked " + file);
                await(channel, shared, file);
            }
            return new CommandLock(channel);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private static void await(FileChannel channel, boolean shared, Path file) throws IOException {
        long endNanos = System.nanoTime() + WAIT_MAX.toNanos();
        while (!tryLock(channel, shared)) {
            if (System.nanoTime() - endNanos > 0) {
                throw new CommandFailure(ExitStatus.REFUSED, "another command has kept " + file + " locked for "
                        + WAIT_MAX.toMinutes() + " minutes; nothing was done");
            }
            Pause.millis(LOOK.toMillis());
        }
    }

    private static boolean tryLock(FileChannel channel, boolean shared) throws IOException {
        try {
            return channel.tryLock(0, Long.MAX_VALUE, shared) != null;
        } catch (OverlappingFileLockException _) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
