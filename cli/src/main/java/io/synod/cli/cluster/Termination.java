package io.synod.cli.cluster;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Pause;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Ends processes: asks, waits, and kills what does not go. */
final class Termination {

    private static final long TERMINATE_SECONDS_MAX = 15;
    private static final long KILL_SECONDS_MAX = 5;
    private static final int POLL_MILLIS = 20;

    private Termination() {}

    /**
     * Ends those that it may.
     *
     * @param lives whether a process is still there
     * @return those that had to be killed
     * @throws CommandFailure if one is there in the end, or is another user's
     */
    static List<ServiceName> end(Map<ServiceName, ProcessHandle> processes, Predicate<ServiceName> lives) {
        Map<ServiceName, ProcessHandle> refused = new LinkedHashMap<>();
        Map<ServiceName, ProcessHandle> asked = new LinkedHashMap<>();
        processes.forEach((service, handle) -> (handle.destroy() ? asked : refused).put(service, handle));
        refused.keySet().removeIf(service -> !lives.test(service));
        awaitGone(asked, lives, TERMINATE_SECONDS_MAX);
        List<ServiceName> killed = List.copyOf(asked.keySet());
        asked.values().forEach(ProcessHandle::destroyForcibly);
        awaitGone(asked, lives, KILL_SECONDS_MAX);
        if (!asked.isEmpty()) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot end " + asked);
        }
        if (!refused.isEmpty()) {
            throw new CommandFailure(ExitStatus.FAILED, "the system does not let you end "
                    + refused.entrySet().stream().map(Termination::describe).collect(Collectors.joining(", ")));
        }
        return killed;
    }

    private static String describe(Map.Entry<ServiceName, ProcessHandle> process) {
        ProcessHandle handle = process.getValue();
        return process.getKey() + " (process " + handle.pid()
                + handle.info().user().map(user -> " of the user " + user).orElse("") + ")";
    }

    private static void awaitGone(Map<ServiceName, ProcessHandle> living, Predicate<ServiceName> lives,
            long secondsMax) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(secondsMax);
        while (true) {
            living.keySet().removeIf(service -> !lives.test(service));
            if (living.isEmpty() || System.nanoTime() - deadline > 0) {
                return;
            }
            Pause.millis(POLL_MILLIS);
        }
    }
}
