package io.synod.node.learner.checkpoint;

import io.synod.checkpoint.CheckpointFiles;
import io.synod.checkpoint.CheckpointFiles.FileName;
import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.protocol.entry.ObjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The folder {@code damaged-checkpoints}, which has a file for each checkpoint that was damaged or has vanished. The
 * file says what to take from a peer, also after a restart. It keeps the damaged bytes for a person to salvage until
 * the checkpoint is replaced, or an erasure comes. Any thread may ask; one thread at a time makes changes.
 */
final class LostCheckpoints {

    private static final Logger logger = Logger.of(CheckpointStore.class);

    private final Path folder;
    private final Set<FileName> lost = new CopyOnWriteArraySet<>();

    /** @param directory the checkpoints' directory */
    LostCheckpoints(Path directory) throws IOException {
        folder = directory.resolveSibling("damaged-checkpoints");
        for (Path file : CheckpointFiles.in(folder)) {
            FileName parsed = CheckpointFiles.parseFileName(file.getFileName().toString());
            if (parsed != null) {
                lost.add(parsed);
            }
        }
    }

    /** Takes a file out of use. A list of skipped commands leaves a {@linkplain CheckpointFiles#isLostList trace}. */
    void add(Path file, FileName checkpoint, IOException why) throws IOException {
        StoreFiles.createDirectories(folder);
        Path aside = fileOf(checkpoint);
        if (Files.notExists(file)) {
            StoreFiles.createDirectories(StoreFiles.parentOf(file));
            empty(aside);
        } else if (Files.notExists(aside)) {
            StoreFiles.linkOrCopy(file, aside);
            StoreFiles.syncDirectory(folder);
        }
        lost.add(checkpoint);
        boolean isList = checkpoint.name().startsWith(ObjectLayout.SKIPS);
        if (isList) {
            empty(file);
        } else {
            Files.deleteIfExists(file);
        }
        logger.error("The checkpoint '{}' cannot be read ({}), and is taken from another learner if one has it.{} What"
                + " is left of it stays as {} until it is replaced, or until the next erasure", checkpoint.name(),
                why.toString(), isList ? " No copy of its object starts without that list." : "", aside);
    }

    Stream<FileName> all() {
        return lost.stream();
    }

    /** Deletes what is left of some checkpoints. */
    void forget(Predicate<FileName> isNeedless) throws IOException {
        for (FileName checkpoint : all().filter(isNeedless).toList()) {
            StoreFiles.delete(fileOf(checkpoint));
            lost.remove(checkpoint);
        }
    }

    /** Drops all damaged bytes, since an erasure cannot tell which of them are values (rule E3). */
    void erase() throws IOException {
        for (Path file : CheckpointFiles.in(folder)) {
            if (Files.size(file) > 0) {
                empty(file);
            }
        }
    }

    /** The file is replaced and not truncated, since other names may be links to it. */
    private static void empty(Path file) throws IOException {
        StoreFiles.write(file, new byte[0]);
    }

    private Path fileOf(FileName checkpoint) {
        return folder.resolve(CheckpointFiles.fileName(checkpoint.name(), checkpoint.instance()));
    }
}
