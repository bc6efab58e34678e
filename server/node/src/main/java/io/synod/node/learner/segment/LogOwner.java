package io.synod.node.learner.segment;

import io.synod.protocol.InstanceRanges;
import java.io.IOException;
import java.nio.file.Path;

/** What a {@link LogTable} needs of the store around it. The table may hold its lock during a call. */
public interface LogOwner {

    /** Writes the files of a log. */
    @FunctionalInterface
    interface LogContent {

        /** @param directory an existing, empty directory, which the caller syncs afterwards */
        void writeTo(Path directory) throws IOException;
    }

    /** Takes the kept instances whose damaged records a rewrite is about to leave out, and the first error. */
    void onUnreadable(InstanceRanges instances, String what);

    /** Keeps files that the table no longer uses as a remnant, which is whole and durable on return (rule K13). */
    void keepRemnant(LogContent content) throws IOException;
}
