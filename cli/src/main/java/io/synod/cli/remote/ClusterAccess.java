package io.synod.cli.remote;

import io.synod.cluster.http.ServiceCalls;
import io.synod.internal.append.Submitter;
import io.synod.internal.attach.Attachment;
import io.synod.internal.read.learner.Learners;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a command reads and writes the log: by a cluster file, or through one connection. Each method may throw
 * {@link CommandFailure}. One thread uses it.
 */
public interface ClusterAccess extends AutoCloseable {

    /**
     * The members of a cluster, for what a command can do only if it reaches each of them.
     *
     * @param directory the data directory of a cluster that was started here; otherwise null
     */
    record Direct(Roster roster, ServiceCalls calls, @Nullable Path directory) {}

    /** Returns the members; null for a connection, which leads to one learner at a time. */
    @Nullable
    Direct direct();

    /** Returns the learners without asking anybody, for a command that writes. */
    Learners knownLearners();

    /** Returns the present learners, the best first. */
    Learners learners();

    /** Returns the calls to the learner that {@code --learner} names, or to the best learner if the id is null. */
    JsonCalls learner(@Nullable Integer id);

    /** Returns the calls to each learner that may answer; there is at least one. */
    List<JsonCalls> answeringLearners();

    /** Makes a submitter that does not run yet. */
    Submitter submitter();

    /** Returns what a connection of the library needs. Only {@link #close} ends it. */
    Attachment attach();

    /** Returns the size of the largest value that is worth sending, in bytes. */
    int valueBytesMax();

    @Override
    void close();
}
