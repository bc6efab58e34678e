package io.synod.torture.workload.user;

import io.synod.torture.application.LogCalls;
import java.io.IOException;

/** Finds the application, of any language, that a workload for writing or reading calls. */
@FunctionalInterface
public interface LogHost {

    /** @throws IOException if no application runs there at this time */
    LogCalls application() throws IOException;
}
