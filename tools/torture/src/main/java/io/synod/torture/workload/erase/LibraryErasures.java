package io.synod.torture.workload.erase;

import io.synod.torture.application.LogCalls;
import io.synod.torture.application.Mark;
import io.synod.torture.workload.user.LogHost;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Lists and erases streams through a client library, with the calls that {@link LogCalls} describes. */
public record LibraryErasures(LogHost host) implements EraseWorkload.Way {

    @Override
    public @Nullable Mark lastOf(String stream) throws IOException, InterruptedException {
        return host.application().lastOf(stream);
    }

    @Override
    public Mark erase(String stream, @Nullable Mark upTo) throws IOException, InterruptedException {
        return host.application().erase(stream, upTo);
    }
}
