package io.synod.torture.cluster;

import java.nio.file.Path;
import java.util.List;

/**
 * Tells applications where they can reach a cluster of any shape. The answers change when hosts are replaced. A listed
 * process may be dead, halted or cut off. Any thread may call these methods, and none of them calls the cluster.
 */
public interface Endpoints {

    /**
     * The HTTP port of a process.
     *
     * @param name names the process, such as {@code learner-0}
     * @param port a port of 127.0.0.1, which asks for no token
     */
    record Entrance(String name, int port) {}

    ClusterShape shape();

    /** Returns the file by which the library and the commands connect. It always lists the present members. */
    Path clusterFile();

    /** Returns the processes that take values over HTTP and WebSocket; empty if the members are embedded. */
    List<Entrance> writers();

    /** Returns the processes that host a learner, and so serve reads. */
    List<Entrance> readers();

    /**
     * Returns the Unix socket at which the application inside each embedded member listens; empty for other shapes. A
     * socket is named after its member, and stays the same when the member restarts.
     */
    List<Path> applications();

    /** Returns the data directories of the present acceptors and learners. */
    List<Path> stores();

    /**
     * Returns whether a learner may rightly lack a part of the log (rule S12), because it has begun on an empty
     * directory or from a backup. Once true for a name, the answer stays true.
     */
    boolean mayLackBeginning(String reader);

    /** Returns whether a learner may drop its oldest instances at any time, since it has a small disk or none. */
    default boolean mayDrop(String reader) {
        return false;
    }

    /** Returns how often a learner has been about to begin from less than the whole log. */
    int losses();
}
