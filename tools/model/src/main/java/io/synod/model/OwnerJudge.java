package io.synod.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Judges the claims, moves and resets of one consumer that one log certainly has. */
record OwnerJudge(Owners owners, Content content, Logs logs, ErasureJudge erasures, Violations violations) {

    void judge() {
        List<ClaimCall> grants = owners.claims.stream()
                .filter(call -> call.lease.granted != Clock.NEVER && has(call.lease.began, call.lease.granted))
                .toList();
        List<ClaimCall.Span> resets = owners.resets.stream().filter(one -> has(one.began(), one.answered())).toList();
        LockJudge.judge(Promise.ONE_OWNER, name(), grants.stream().map(call -> call.lease).toList(), content, logs,
                violations);
        for (ClaimCall grant : grants) {
            long reset = resets.stream().filter(one -> one.began() > grant.lease.granted)
                    .mapToLong(ClaimCall.Span::answered).min().orElse(Clock.NEVER);
            long ended = grants.stream().filter(other -> other.lease.fence > grant.lease.fence)
                    .mapToLong(other -> other.lease.granted).reduce(reset, Math::min);
            if (grant.moves.stream().anyMatch(move -> move.began() > ended && has(move.began(), move.answered()))) {
                violations.add(Promise.FENCED_MOVE, "%s has moved %s after the end of that epoch", grant, name());
            }
            if (grant.generation != 0) {
                grants.stream().filter(other -> other.lease.began > reset && other.generation == grant.generation)
                        .forEach(other -> violations.add(Promise.GENERATION,
                                "%s is not told that %s was reset after %s", other, name(), grant));
            }
            judgeOrder(grant);
        }
    }

    private String name() {
        return owners.consumer.name();
    }

    private boolean has(long began, long answered) {
        return content.hasCall(logs, began, answered);
    }

    /** A generation without an origin begins at whatever is retained, so there each epoch is judged by itself. */
    private void judgeOrder(ClaimCall grant) {
        if (grant.handlings.isEmpty()) {
            return;
        }
        Map<Place, Long> passed = new HashMap<>(owners.skips);
        owners.claims.stream().filter(call -> call.generation == grant.generation)
                .forEach(call -> call.passed.forEach((place, tick) -> passed.merge(place, tick, Math::min)));
        Place from = grant.origin;
        for (ClaimCall.Handling next : grant.handlings) {
            if (from != null && next.log().equals(content.log.id)) {
                judgeStep(grant, from, next, passed);
            }
            from = next.place();
        }
    }

    private void judgeStep(ClaimCall grant, Place from, ClaimCall.Handling next, Map<Place, Long> passed) {
        if (next.place().isBefore(from)) {
            violations.add(Promise.GENERATION, "%s of %s goes back from %s to %s", grant, name(), from, next.place());
            return;
        }
        content.select(owners.consumer.inputs()).between(from, next.place()).stream()
                .filter(entry -> passed.getOrDefault(entry.place(), Clock.NEVER) > next.tick()
                        && !erasures.mayBeErased(entry, next.tick()))
                .findFirst().ifPresent(entry -> violations.add(Promise.GENERATION,
                        "%s of %s handles the value at %s before %s", grant, name(), next.place(), entry));
    }
}
