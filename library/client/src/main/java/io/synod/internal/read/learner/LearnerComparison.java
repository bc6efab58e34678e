package io.synod.internal.read.learner;

import io.synod.read.LogEnd;
import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Compares the learners with each other, to tell a learner that has failed from a log that is quiet. In each
 * <em>round</em> every learner is asked where its log ends, unless it still owes an answer. A learner is
 * <em>outrun</em> if another has answered a question that was asked two rounds after its own open one, or if it still
 * lacks what another had two rounds ago. No learner is judged by the clock alone, so neither a slow link nor a pause of
 * this process counts against it.
 *
 * @param <L> the type of learners
 */
@Deterministic
public final class LearnerComparison<L> {

    public static final long ROUND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int ROUNDS_BEHIND = 2;

    private static final class Standing {
        @Nullable
        LogEnd end;
        boolean isAsked;
        long askedRound;
        /** The instance that the learner has to reach, or 0. The next field is the round in which it was set. */
        long goal;
        long goalRound;
        boolean lags;
    }

    private final Map<L, Standing> standings = new LinkedHashMap<>();
    private long round;
    private long roundNanos;
    private long answeredRound;

    /** Begins a round if one is due, and returns the learners to ask. Each must get one {@link #onAnswer}. */
    List<L> toAsk(List<L> all, long nowNanos) {
        List<L> due = new ArrayList<>();
        if (round == 0 || nowNanos - roundNanos >= ROUND_NANOS) {
            round++;
            roundNanos = nowNanos;
            standings.entrySet().removeIf(one -> !one.getValue().isAsked && !all.contains(one.getKey()));
            for (L learner : all) {
                Standing standing = standings.computeIfAbsent(learner, unused -> new Standing());
                if (!standing.isAsked) {
                    standing.isAsked = true;
                    standing.askedRound = round;
                    due.add(learner);
                }
            }
        }
        return due;
    }

    /** @param end null if the question has failed. That proves nothing, since a busy learner refuses questions too */
    void onAnswer(L learner, @Nullable LogEnd end) {
        Standing own = standings.get(learner);
        if (own == null) {
            return;
        }
        own.isAsked = false;
        if (end == null) {
            return;
        }
        answeredRound = Math.max(answeredRound, own.askedRound);
        LogEnd before = own.end;
        own.end = end;
        if (before == null || !before.log().equals(end.log()) || end.instance() >= own.goal) {
            own.goal = 0;
        }
        own.lags = own.goal > 0 && own.askedRound - own.goalRound >= ROUNDS_BEHIND;
        boolean hasGrown = before != null && end.instance() > before.instance();
        standings.values().forEach(other -> setGoal(other, end, hasGrown));
    }

    private void setGoal(Standing standing, LogEnd rival, boolean hasRivalGrown) {
        LogEnd end = standing.end;
        if (end == null || standing.goal > 0) {
            return;
        }
        standing.goalRound = round;
        if (!end.log().isKnown() || end.log().equals(rival.log())) {
            standing.goal = rival.instance() > end.instance() ? rival.instance() : 0;
        } else if (hasRivalGrown) {
            // The instances of two logs cannot be compared, but only the cluster's present log grows.
            standing.goal = end.instance() + 1;
        }
    }

    boolean isOutrun(L learner) {
        Standing standing = standings.get(learner);
        return standing != null
                && (standing.lags || standing.isAsked && answeredRound - standing.askedRound >= ROUNDS_BEHIND);
    }
}
