package io.synod.simulation.learner;

import io.synod.protocol.InstanceRanges;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.option.Mix;
import io.synod.simulation.option.Options;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.Host;
import io.synod.simulation.world.Trace;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks that a learner with a disk skips only what retention has dropped, what an operator has given up, or, if the
 * learner is new, what no member has (rule K6). It also plays that operator, who follows the advice in the status of a
 * learner that has waited for seconds.
 */
public final class SkipCheck implements ClusterListener {

    private static final long LOOK_NANOS = 2_000_000_000L;
    private static final Pattern ADVICE = Pattern.compile("skip-through=(\\d+)");

    private final EventQueue events;
    private final LearnerHttp http;
    private final CopiesCheck copies;
    private final Checks checks;
    private final Trace trace;
    private final boolean awaitsCopies;
    /** By learner: the instance up to which the operator has given the log up, until the learner has skipped. */
    private final Map<Integer, Long> givenUp = new HashMap<>();
    /** By learner: the last instance that it had delivered when it was seen waiting. */
    private final Map<Integer, Long> waitedAt = new HashMap<>();

    public SkipCheck(Options options, EventQueue events, LearnerHttp http, CopiesCheck copies, Checks checks,
            Trace trace) {
        this.awaitsCopies = options.mix() == Mix.HISTORY;
        this.events = events;
        this.http = http;
        this.copies = copies;
        this.checks = checks;
        this.trace = trace;
    }

    @Override
    public void start() {
        events.after(LOOK_NANOS, () -> {
            http.running().stream().filter(service -> service.learner().progress().needsPeer()).forEach(this::look);
            start();
        });
    }

    private void look(HostedLearner service) {
        int id = service.learner().id();
        String detail = String.valueOf(service.learner().view(service.host().localNanos()).detail());
        Matcher advice = ADVICE.matcher(detail);
        Long delivered = service.learner().delivered();
        // The advice is for the case that no copy is left.
        boolean isLeft = awaitsCopies && copies.storedBeside(id).contains(delivered + 1);
        if (!isLeft && advice.find() && delivered.equals(waitedAt.put(id, delivered))) {
            trace.record("the operator gives up what " + service.host() + " waits for: " + detail);
            giveUp(id, Long.parseLong(advice.group(1)));
        }
    }

    /** Sets a learner's {@code paxos.learner.skip-through}. For holes, that takes effect at its next start. */
    public void giveUp(int learner, long through) {
        givenUp.merge(learner, through, Math::max);
        copies.release(learner, through);
    }

    /** Returns a learner's {@code paxos.learner.skip-through}. */
    public long skipThrough(int learner) {
        return givenUp.getOrDefault(learner, 0L);
    }

    /**
     * A learner with a disk that needed an instance continues after a snapshot instead.
     *
     * @param isNew whether its store is empty, or was empty at its start
     */
    void skips(Host host, long needed, long snapshot, boolean isNew) {
        boolean isLost = isNew && !copies.storedBeside(host.id()).contains(needed);
        boolean isUnwanted = needed <= copies.dropped() || copies.isSmall(host.id());
        // A learner that went back to nothing may begin again at a snapshot of its remnant, if that lacks instance 1.
        InstanceRanges own = copies.soundAt(host.id());
        boolean resumes = needed == 1 && !own.isEmpty() && own.first() > 1 && snapshot <= own.last();
        checks.that(isUnwanted || snapshot <= skipThrough(host.id()) || isLost || resumes, "K6",
                "%s skips instances %d to %d, which retention has not dropped and nobody has given up", host, needed,
                snapshot);
        copies.skipped(snapshot);
        givenUp.remove(host.id());
    }
}
