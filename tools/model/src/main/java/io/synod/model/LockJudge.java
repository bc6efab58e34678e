package io.synod.model;

import java.util.Comparator;
import java.util.List;

/** Judges the grants of one lock, or of one consumer, that one log certainly has. */
final class LockJudge {

    private LockJudge() {}

    static void judge(Promise promise, String lock, List<LockCall> calls, Content content, Logs logs,
            Violations violations) {
        List<LockCall> grants = calls.stream()
                .filter(call -> call.granted != Clock.NEVER && content.hasCall(logs, call.began, call.granted))
                .sorted(Comparator.<LockCall>comparingLong(call -> call.fence).reversed()).toList();
        // Of the grants with higher numbers than the one in hand, this one was answered first.
        LockCall successor = null;
        LockCall previous = null;
        for (LockCall call : grants) {
            if (previous != null && previous.fence == call.fence) {
                violations.add(promise, "%s was given to %s and to %s", lock, call, previous);
            } else if (successor != null && successor.granted < call.began) {
                violations.add(promise, "%s was given to %s after %s", lock, call, successor);
            } else if (successor != null && successor.granted < call.heldAfter
            // A holder may rely on renewals that a recovery has dropped.
                    && content.hasCall(logs, call.began, call.heldAfter)) {
                violations.add(promise, "%s still holds %s after it was given to %s", call, lock, successor);
            }
            previous = call;
            if (successor == null || call.granted < successor.granted) {
                successor = call;
            }
        }
    }
}
