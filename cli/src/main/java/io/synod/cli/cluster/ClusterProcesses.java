package io.synod.cli.cluster;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The processes that {@link LocalCluster} has started in a directory. Tests, benchmarks and the torture find, halt and
 * kill them through this class, which never takes another process with the same id for one of them. Thread-safe.
 */
public record ClusterProcesses(DataDirectory data) {

    private static final int POLL_MILLIS = 10;
    private static final Duration KILL_MAX = Duration.ofMinutes(2);
    private static final Duration SIGNAL_MAX = Duration.ofMinutes(1);

    /** Returns the id of a process; -1 if it does not run. */
    public long pid(ServiceName service) {
        ServiceProcess process = data.living(service);
        return process == null ? -1 : process.pid();
    }

    /** Returns those of some processes that run, in the given order. */
    Map<ServiceName, ProcessHandle> handles(List<ServiceName> services) {
        Map<ServiceName, ProcessHandle> living = new LinkedHashMap<>();
        for (ServiceName service : services) {
            ServiceProcess process = data.living(service);
            ProcessHandle handle = process == null ? null : process.handle();
            if (handle != null) {
                living.put(service, handle);
            }
        }
        return living;
    }

    /** Kills processes together, as {@code kill -9} does, and waits until they are gone. */
    public void kill(List<ServiceName> services) {
        handles(services).values().forEach(ProcessHandle::destroyForcibly);
        awaitEnd(services, KILL_MAX);
        if (!handles(services).isEmpty()) {
            throw new CommandFailure(ExitStatus.FAILED, handles(services).keySet() + " did not end when killed");
        }
    }

    /** As {@link LocalCluster#stop}, but gives the processes more time first. */
    public List<ServiceName> stop(List<ServiceName> services, Duration more) {
        handles(services).values().forEach(ProcessHandle::destroy);
        awaitEnd(services, more);
        return LocalCluster.stop(data, services);
    }

    private void awaitEnd(List<ServiceName> services, Duration wait) {
        long endNanos = System.nanoTime() + wait.toNanos();
        while (!handles(services).isEmpty() && System.nanoTime() - endNanos < 0) {
            Pause.millis(POLL_MILLIS);
        }
    }

    /** Sends a process a signal, such as {@code STOP}; nothing if it does not run. */
    public void signal(ServiceName service, String signal) {
        long pid = pid(service);
        if (pid < 0) {
            return;
        }
        try {
            Process kill = new ProcessBuilder("kill", "-" + signal, String.valueOf(pid)).start();
            if (!kill.waitFor(SIGNAL_MAX) || (kill.exitValue() != 0 && pid(service) == pid)) {
                throw new CommandFailure(ExitStatus.FAILED, "cannot send " + signal + " to " + service);
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot run kill: " + e.getMessage(), e);
        } catch (InterruptedException _) {
            throw Pause.interrupted();
        }
    }
}
