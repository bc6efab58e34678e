package io.synod.system.library;

import io.synod.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The library with the connection string that {@code synod up} has written, at learners that are no replicas. */
@Tag(Tags.LIBRARY)
@Tag(Tags.SLOW)
class LibraryByUrlIT extends LibraryScenarios {

    @Override
    Synod connectTo(Path data) {
        try {
            return Synod.connect(Files.readString(data.resolve("url")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
