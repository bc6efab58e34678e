package io.synod.cli.remote;

import io.synod.client.ClientSettings;
import io.synod.cluster.ClientNode;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ServiceCalls;
import io.synod.internal.append.NodeSubmitter;
import io.synod.internal.append.Submitter;
import io.synod.internal.attach.Attachment;
import io.synod.internal.read.learner.Learners;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reaches a cluster by its file. A plain value needs no HTTP, so the token and the members are looked for late. */
final class FileAccess implements ClusterAccess {

    private final ClusterOption option;
    private final ClusterFile file;
    private final UnaryOperator<ClientSettings> tuning;
    private @Nullable ServiceCalls calls;
    private @Nullable Roster roster;

    FileAccess(ClusterOption option, ClusterFile file, UnaryOperator<ClientSettings> tuning) {
        this.option = option;
        this.file = file;
        this.tuning = tuning;
    }

    private ServiceCalls calls() {
        if (calls == null) {
            calls = option.calls(file);
        }
        return calls;
    }

    private Roster roster() {
        if (roster == null) {
            roster = option.roster(file);
        }
        return roster;
    }

    @Override
    public ClusterAccess.Direct direct() {
        return new ClusterAccess.Direct(roster(), calls(), option.isRemote() ? null : option.directory());
    }

    @Override
    public Learners knownLearners() {
        return Learners.of(file, calls());
    }

    @Override
    public Learners learners() {
        // This call explains a cluster that has no learner to ask.
        var _ = roster().learner(null);
        return Learners.at(calls(), roster().learners().stream().map(NodeResponse::http).toList());
    }

    @Override
    public JsonCalls learner(@Nullable Integer id) {
        return new JsonCalls(roster().learner(id), calls());
    }

    @Override
    public List<JsonCalls> answeringLearners() {
        NodeResponse best = roster().learner(null);
        return roster().learners().stream().filter(learner -> learner.equals(best) || !learner.isSilent())
                .map(learner -> new JsonCalls(learner, calls())).toList();
    }

    @Override
    public Submitter submitter() {
        return new NodeSubmitter(role -> ClientNode.of(file, role), tuning.apply(file.clientSettings()));
    }

    @Override
    public Attachment attach() {
        return Attachment.ofNodes(() -> tuning.apply(file.clientSettings()), role -> ClientNode.of(file, role),
                knownLearners(), Attachment.temporaryDirectory(), () -> {});
    }

    @Override
    public int valueBytesMax() {
        return tuning.apply(file.clientSettings()).valueBytesMax();
    }

    @Override
    public void close() {
        // A JVM that ends waits 300 ms for the HTTP client's thread, unless that thread has ended.
        if (calls != null) {
            calls.closeClient();
        }
    }
}
