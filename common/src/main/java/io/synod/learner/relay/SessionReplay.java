package io.synod.learner.relay;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.protocol.Digest;
import io.synod.protocol.Levels;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.EntryReader;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.RewrittenBatch;
import io.synod.role.Deterministic;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds in the delivered log what a session has delivered while its application was not connected (rule U3).
 *
 * @param last the last instance that may have such a value
 * @param next no number from this one on had had its turn by then; {@link Long#MAX_VALUE} if the session has ended
 */
@Deterministic
public record SessionReplay(SessionClaim claim, long last, long next) {

    /**
     * Returns the outcomes, in the order of their numbers. Any thread may call this method.
     *
     * @param log gives an instance, or null if it cannot. Outcomes that may lie in that instance are then unknown
     */
    public List<SessionReport.Event> run(LongFunction<@Nullable Delivered> log) {
        SessionId session = Objects.requireNonNull(claim.session());
        ArrayDeque<SessionReport.Event> found = new ArrayDeque<>();
        long lowest = next;
        boolean isWhole = next != Long.MAX_VALUE || wasOpenedByClaim(log.apply(session.instance()), session);
        // The search goes backwards, so that it can end at the oldest wanted value.
        for (long instance = last; isWhole && instance > claim.through() && lowest > claim.oldest(); instance--) {
            Delivered delivered = log.apply(instance);
            isWhole = delivered != null;
            for (ValueRun run : delivered == null ? List.<ValueRun>of() : delivered.runs().reversed()) {
                if (run.session().equals(session) && run.firstNumber() - claim.oldest() < SessionClaim.WINDOW) {
                    if (run.firstNumber() == lowest) {
                        // The values of an append share one number, whose position is that of the first value.
                        found.removeFirst();
                    }
                    lowest = run.firstNumber();
                    found.addFirst(new SessionReport.Placed(lowest, run.count(), instance, run.firstIndex()));
                }
            }
        }
        if (!isWhole) {
            found.addFirst(new SessionReport.Unknown(claim.oldest(),
                    (int) Math.min(lowest - claim.oldest(), SessionClaim.WINDOW)));
        }
        return List.copyOf(found);
    }

    /** The table has forgotten the nonce of an ended session, so only the log can show whose session it was. */
    private boolean wasOpenedByClaim(@Nullable Delivered opening, SessionId session) {
        if (opening == null) {
            return false;
        }
        EntryReader reader = new EntryReader(RewrittenBatch.entriesOf(opening.batch()), Levels.RELAYING);
        for (LogEntry entry = reader.next(); entry != null; entry = reader.next()) {
            if (reader.ordinal() == session.ordinal() && entry instanceof LogEntry.OpenSession open) {
                return new Digest(open.nonceHigh(), open.nonceLow()).equals(claim.nonce());
            }
        }
        return false;
    }
}
