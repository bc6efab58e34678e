package io.synod.system.library;

import io.synod.Synod;
import io.synod.system.support.Tags;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The library with a cluster file, over UDP. */
@Tag(Tags.LIBRARY)
@Tag(Tags.MAIN_PATH)
class LibraryIT extends LibraryScenarios {

    @Override
    Synod connectTo(Path data) {
        return Synod.connect(data.resolve("cluster.properties"));
    }
}
