package io.synod.internal.append;

import io.synod.client.Client;
import io.synod.client.ClientSettings;
import io.synod.client.output.ClientOutput;
import io.synod.cluster.ClientNode;
import io.synod.internal.Failure;
import io.synod.protocol.LogId;
import io.synod.role.Role;
import io.synod.runtime.loop.SideTask;
import io.synod.submission.Producer;
import io.synod.submission.StreamCalls;
import io.synod.submission.SubmissionLoop;
import io.synod.submission.Submissions;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/** Submits through a client node in this process, which talks to proposers and acceptors itself. Thread-safe. */
public final class NodeSubmitter implements Submitter {

    private final Client client;
    private final ClientNode node;
    private final long deadlineNanos;
    private volatile boolean hasOpenedSession;

    /** @param nodes makes the node of the client, which does not run yet */
    public NodeSubmitter(Function<Role, ClientNode> nodes, ClientSettings settings) {
        this.client = new Client(settings, ClientNode.newRandom());
        this.node = nodes.apply(client);
        this.deadlineNanos = settings.deadlineNanos();
    }

    /** @throws Failure if no UDP socket can be opened */
    @Override
    public Submissions start(Supplier<List<StreamCalls>> learners, Function<StreamCalls, Executor> asking) {
        Submissions submissions = new Submissions(Producer.of(client, 0), SubmissionLoop.of(node.loop()),
                deadlineNanos, this::presentLog, learners, asking);
        node.addOutputs(new LagWarning());
        node.addOutputs(output -> {
            if (output instanceof ClientOutput.SessionOpened) {
                hasOpenedSession = true;
            }
            submissions.accept(output);
        });
        try {
            node.start();
        } catch (IOException e) {
            throw new Failure("cannot open a UDP socket: " + e.getMessage(), e);
        }
        return submissions;
    }

    /** Returns the client role, which only the loop's thread may use. */
    public Client client() {
        return client;
    }

    /** Returns the client node, through which the log can be read too. */
    public ClientNode node() {
        return node;
    }

    @Override
    public LogId presentLog() {
        return node.node().memberships().logId();
    }

    @Override
    public long deadlineNanos() {
        return deadlineNanos;
    }

    @Override
    public boolean hasOpenedSession() {
        return hasOpenedSession;
    }

    @Override
    public void beforeWaiting() {
        node.loop().beforeWaiting();
    }

    @Override
    public void runOrWake(SideTask task) {
        node.loop().runOrWake(task);
    }

    @Override
    public void close() {
        node.loop().beforeWaiting();
        node.close();
    }
}
