package io.synod.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.storage.EngineFiles;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Makes the files of a store that was killed during a flush, and so needs two write-ahead logs. */
public final class UnfinishedFlush {

    private static final String ENGINE = "store/engine";

    private UnfinishedFlush() {}

    /**
     * Gives a copy from before a flush the files that its store has written since. Its MANIFEST lists none of them.
     *
     * @return the older of the copy's two write-ahead logs
     */
    public static Path in(Path copy, Path flushed) throws IOException {
        Path older = EngineFiles.files(copy.resolve(ENGINE), ".log").getLast();
        for (String suffix : List.of(".log", ".sst")) {
            for (Path file : EngineFiles.files(flushed.resolve(ENGINE), suffix)) {
                Files.copy(file, older.resolveSibling(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return older;
    }

    /** Demands that a start is refused while a write-ahead log is missing or empty, and then puts that file back. */
    public static void requireRefusedWithout(Path log, Runnable start) throws IOException {
        byte[] bytes = Files.readAllBytes(log);
        Files.delete(log);
        assertThatThrownBy(start::run).isInstanceOf(StoreUnusableException.class)
                .hasMessageContainingAll("write-ahead log", "put it back");
        Files.createFile(log);
        assertThatThrownBy(start::run).isInstanceOf(StoreUnusableException.class);
        Files.write(log, bytes);
    }
}
