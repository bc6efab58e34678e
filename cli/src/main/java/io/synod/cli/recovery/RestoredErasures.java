package io.synod.cli.recovery;

import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.NodeResponse;
import io.synod.cli.remote.Roster;
import io.synod.cli.shared.Pause;
import io.synod.cluster.http.ServiceCalls;
import io.synod.protocol.membership.Continuation;
import io.synod.response.ErasureList;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells the operator what has become of the erasures that came after the part of the log that a restore takes over.
 *
 * @param backup all instances that the backup has
 */
record RestoredErasures(Continuation backup, ServiceCalls calls, Consumer<String> say) {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(5);
    private static final long STANDSTILL_NANOS = Duration.ofSeconds(20).toNanos();
    private static final long PRESENT_MILLIS_MAX = 2_000;
    private static final long LOOK_MILLIS = 200;

    /** Returns whether a learner of a cluster that is about to be replaced has all erasures after the backup. */
    boolean areKnownTo(Roster roster) {
        return roster.learners().stream().anyMatch(learner -> {
            if (!reachesPresent(learner)) {
                return false;
            }
            long after = backup.instance();
            ErasureList page;
            do {
                page = page(learner, after);
                if (page == null || !page.complete() || !page.logId().equals(backup.log().toString())) {
                    return false;
                }
                after = page.next();
            } while (page.more());
            return true;
        });
    }

    /** A learner that is empty, behind or cut off has a record without gaps too, which lacks the later erasures. */
    private boolean reachesPresent(NodeResponse learner) {
        return new JsonCalls(learner, calls).tryGet("/api/position?wait=" + PRESENT_MILLIS_MAX, ANSWER_MAX).isOk();
    }

    /**
     * Waits until the new log has repeated the erasures that its learners have inherited, and reports.
     *
     * @param last the last instance that the new log has taken over
     * @param wereKnown the result of {@link #areKnownTo}; false if no cluster was replaced
     */
    void report(Roster restored, long last, boolean wereKnown) {
        boolean isRepeated = restored.learners().stream().allMatch(learner -> awaitRepeated(learner, last));
        boolean hasAny = restored.learners().stream().map(learner -> page(learner, last))
                .anyMatch(page -> page != null && !page.erasures().isEmpty());
        if (!isRepeated) {
            say.accept("warning: not every learner confirms that the later erasures are applied; 'synod erasures' says"
                    + " which are");
        } else if (hasAny) {
            say.accept("Later erasures are applied to the restored log; 'synod erasures --after " + last
                    + "' lists them.");
        }
        if (!wereKnown) {
            say.accept("warning: the restore could not learn of all erasures after instance " + backup.instance()
                    + " of log " + backup.log() + ", where the backup ends. If you have erased streams since, erase"
                    + " them again.");
        }
    }

    private boolean awaitRepeated(NodeResponse learner, long last) {
        int left = Integer.MAX_VALUE;
        for (long endNanos = System.nanoTime() + STANDSTILL_NANOS; System.nanoTime() - endNanos < 0;) {
            ErasureList page = page(learner, last);
            if (page == null || page.inherited() == 0) {
                return page != null;
            }
            if (page.inherited() < left) {
                left = page.inherited();
                endNanos = System.nanoTime() + STANDSTILL_NANOS;
            }
            Pause.millis(LOOK_MILLIS);
        }
        return false;
    }

    private @Nullable ErasureList page(NodeResponse learner, long after) {
        return new JsonCalls(learner, calls).tryGetLocal("/api/erasures?after=" + after, ANSWER_MAX)
                .ifOk(ErasureList.class);
    }
}
