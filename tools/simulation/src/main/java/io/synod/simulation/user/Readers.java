package io.synod.simulation.user;

import io.synod.learner.Learner;
import io.synod.learner.output.ReadIndex;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.node.HostedRoles;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.reference.DecidedLog;
import io.synod.simulation.world.Host;
import io.synod.simulation.world.Phase;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Read at learners at random moments. Each read must see all that was decided before it began (rules M11 to M13), of
 * which what was delivered anywhere or acknowledged to a client is a part.
 */
public final class Readers {

    /**
     * A read that waits.
     *
     * @param question the question that serves it
     * @param decided the highest instance that was decided when it began
     */
    private record Read(long question, long decided) {}

    private final Phase busy;
    private final SeededRandom random;
    private final long nanosMean;
    private final List<Host> hosts;
    private final List<HostedRoles> hostedRoles;
    private final DecidedLog log;
    private final Checks checks;
    /** By the id of the learner, in the order in which they began. */
    private final List<ArrayDeque<Read>> open = new ArrayList<>();

    /**
     * @param nanosMean the mean time between two reads; 0 if there are none
     * @param hostedRoles the roles on each host, by its index
     */
    public Readers(Phase busy, SeededRandom random, long nanosMean, int learners, List<Host> hosts,
            List<HostedRoles> hostedRoles, DecidedLog log, Checks checks) {
        this.busy = busy;
        this.random = random;
        this.nanosMean = nanosMean;
        this.hosts = hosts;
        this.hostedRoles = hostedRoles;
        this.log = log;
        this.checks = checks;
        for (int learner = 0; learner < learners; learner++) {
            open.add(new ArrayDeque<>());
        }
    }

    public void start() {
        busy.repeat(nanosMean, random, () -> read(random.between(0, open.size() - 1)));
    }

    /** Reads once more at every learner, when users rest. */
    public void rest() {
        if (nanosMean > 0) {
            for (int learner = 0; learner < open.size(); learner++) {
                read(learner);
            }
        }
    }

    /** Reads at a learner, if it is up. */
    public void read(int id) {
        for (Host host : hosts) {
            Learner learner = hostedRoles.get(host.index()).learner();
            if (learner != null && learner.id() == id) {
                host.execute((_, _) -> open.get(id).add(new Read(learner.askReadIndex(), log.highestDecided())));
            }
        }
    }

    /** A learner says how far it has delivered for the reads of a question. */
    public void served(int learner, ReadIndex readIndex) {
        ArrayDeque<Read> reads = open.get(learner);
        for (Read read = reads.peek(); read != null && read.question <= readIndex.question(); read = reads.peek()) {
            checks.that(
                    read.decided <= readIndex.instance(),
                    "M11",
                    "a read at learner %d sees the log up to instance %d, but %d was decided before it began",
                    learner,
                    readIndex.instance(),
                    read.decided);
            reads.remove();
        }
    }

    /** A learner is down, and those who read there with it. */
    public void down(int learner) {
        open.get(learner).clear();
    }

    /** How many reads wait at a learner. */
    public int waiting(int learner) {
        return open.get(learner).size();
    }
}
