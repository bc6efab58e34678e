package io.synod.simulation.call;

import io.synod.submission.outcome.ValueOutcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Submits values by URL, one at a time, until one is decided. An outcome at the deadline shows no progress. */
public final class UrlProbe {

    private final ClientHost host;
    private final Writes writes;
    private final ValueMaker values;

    /** The life of the host in which a value is open; 0 if none is. */
    private long openInLife;
    private @Nullable ValueOutcome last;

    public UrlProbe(ClientHost host, Writes writes, ValueMaker values) {
        this.host = host;
        this.writes = writes;
        this.values = values;
    }

    /** Says that no value is decided yet, and submits the next; null once one is decided, or while the host hangs. */
    public @Nullable String obstacle() {
        if (last instanceof ValueOutcome.Decided || host.host().isHung()) {
            return null;
        }
        if (host.host().isUp() && openInLife != host.host().starts()) {
            openInLife = host.host().starts();
            writes.submit(host.calls(), "the probe at " + host.host(), List.of(values.next(0, List.of())), outcome -> {
                last = outcome;
                openInLife = 0;
            });
        }
        return host.host() + " has had no value decided by URL" + (last == null ? "" : ", but " + last);
    }
}
