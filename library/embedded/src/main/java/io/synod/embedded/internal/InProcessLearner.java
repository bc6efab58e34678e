package io.synod.embedded.internal;

import io.synod.checkpoint.Checkpoint;
import io.synod.cluster.http.Endpoint.Body;
import io.synod.internal.read.learner.ConsumerAction;
import io.synod.internal.read.learner.ConsumerMessages;
import io.synod.internal.read.learner.ConsumerView;
import io.synod.internal.read.learner.ErasureState;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.LearnerException;
import io.synod.learner.state.ObjectHistory;
import io.synod.node.access.Rights;
import io.synod.node.client.InProcessStreamCalls;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.call.CheckpointCalls;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.BinaryPages;
import io.synod.node.reading.ErasureReports;
import io.synod.node.reading.StreamChecks;
import io.synod.node.reading.StreamErasures;
import io.synod.node.reading.StreamPages;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.EnvelopePage;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.KeyFindings;
import io.synod.protocol.stream.StreamListing;
import io.synod.read.ListRequest;
import io.synod.read.LogEnd;
import io.synod.read.LogPage;
import io.synod.read.PageRequest;
import io.synod.read.ReadRequest;
import io.synod.response.ErasureList;
import io.synod.submission.StreamCalls;
import io.synod.submission.concurrent.HedgedCalls;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A learner in this process. The library calls the same classes that answer HTTP, with no socket between. */
final class InProcessLearner implements LearnerCalls {

    private final String name;
    private final Supplier<@Nullable EmbeddedReplica> replicas;
    private final StreamCalls streams = new PresentStreams();

    /** @param replicas gives the learner's replica as it runs now; null while it is down or cut off */
    InProcessLearner(String name, Supplier<@Nullable EmbeddedReplica> replicas) {
        this.name = name;
        this.replicas = replicas;
    }

    private LearnerPart learner() throws IOException {
        return replica().node().learner();
    }

    @Override
    public int valueBytesMax() throws IOException {
        return replica().node().core().description().valueBytesMax();
    }

    private EmbeddedReplica replica() throws IOException {
        EmbeddedReplica replica = replicas.get();
        if (replica == null) {
            throw new IOException("it cannot be reached");
        }
        return replica;
    }

    @Override
    public Subscription subscribe(ReadRequest request) throws IOException, InterruptedException {
        EmbeddedReplica replica = replicas.get();
        if (replica == null) {
            throw LearnerException.broken(name + " cannot be reached");
        }
        FullerPeers peers = replica.fullerPeers();
        BooleanSupplier isPresent = () -> replica.equals(replicas.get());
        BooleanSupplier isRunning = () -> isPresent.getAsBoolean() && !replica.isClosed();
        try {
            Subscription theirs = peers.areNeededFor(request) ? peers.subscribe(request, isRunning) : null;
            return theirs != null ? theirs : InProcessSubscription.open(replica, request.withoutObject(), isPresent);
        } catch (ProblemException e) {
            Subscription theirs = e.isElsewhere() ? peers.subscribe(request, isRunning) : null;
            if (theirs == null) {
                throw refusal(e);
            }
            return theirs;
        }
    }

    private LearnerException refusal(ProblemException problem) {
        return new LearnerException(problem.status(), name + " refuses: " + problem.getMessage(),
                problem.type().uri().toString());
    }

    @Override
    public LogPage page(PageRequest request) throws IOException, InterruptedException {
        return readAnywhere(peer -> peer.page(request),
                learner -> new BinaryPages(learner.log(), new StreamChecks(learner)).page(request, false));
    }

    @Override
    public StreamListing listStreams(ListRequest request) throws IOException, InterruptedException {
        return readAnywhere(peer -> peer.listStreams(request),
                learner -> StreamPages.listing(learner, request, Rights.ALL));
    }

    private <R> R readAnywhere(HedgedCalls.Call<LearnerCalls, R> atPeer, HedgedCalls.Call<LearnerPart, R> here)
            throws IOException, InterruptedException {
        return read(learner -> {
            try {
                return here.at(learner);
            } catch (ProblemException e) {
                EmbeddedReplica replica = replicas.get();
                R theirs = replica != null && e.isElsewhere() ? replica.fullerPeers().read(atPeer) : null;
                if (theirs == null) {
                    throw e;
                }
                return theirs;
            }
        });
    }

    /** The application owns its member's files, so it needs no token, and there is no caller to audit. */
    @Override
    public ErasureState erase(String stream, LogId log, LogPosition upTo) throws IOException, InterruptedException {
        StreamErasures.Made made = read(
                learner -> new StreamErasures(learner).erase(stream, upTo.toString(), log.toString(), asked -> {}));
        return new ErasureState(LogId.parse(made.logId()), made.instance(), made.complete(), made.missing(),
                made.found());
    }

    @Override
    public ErasureState erasure(long instance) throws IOException, InterruptedException {
        StreamErasures.Progress progress = read(learner -> instance == LearnerCalls.LATEST_ERASURE
                ? new StreamErasures(learner).latest() : new StreamErasures(learner).progress(instance));
        return new ErasureState(LogId.parse(progress.logId()), progress.instance(), progress.complete(),
                progress.missing(), null);
    }

    @Override
    public ErasureList erasuresAfter(long instance) throws IOException, InterruptedException {
        return read(learner -> new ErasureReports(learner).list(instance, null, null));
    }

    @Override
    public ConsumerView consumer(String consumer, ConsumerAction action, Duration wait)
            throws IOException, InterruptedException {
        return ConsumerMessages.viewOf(read(learner -> InProcessConsumers.run(learner, consumer, action)));
    }

    private <R> R read(HedgedCalls.Call<LearnerPart, R> page) throws IOException, InterruptedException {
        LearnerPart learner = learner();
        try {
            return page.at(learner);
        } catch (ProblemException e) {
            if (!learner.equals(learner())) {
                // The member of a test has gone away while the page waited, and another member stands in for it.
                return read(page);
            }
            throw refusal(e);
        }
    }

    @Override
    public StreamCalls streams() throws IOException {
        var unused = learner();
        return streams;
    }

    /** Asks the present learner. If the member of a test goes away meanwhile, the member that stands in is asked. */
    private final class PresentStreams implements StreamCalls.InThisProcess {

        private interface Question<R, E extends Exception> {
            R at(InProcessStreamCalls calls) throws IOException, InterruptedException, E;
        }

        private <R, E extends Exception> R ask(Question<R, E> question) throws IOException, InterruptedException, E {
            LearnerPart learner = learner();
            try {
                return question.at(new InProcessStreamCalls(new StreamChecks(learner)));
            } catch (IOException e) {
                if (learner.equals(learner())) {
                    throw e;
                }
                return ask(question);
            }
        }

        @Override
        public AppendFindings check(LogId log, AtomicAppend append)
                throws IOException, InterruptedException, ImpossibleException {
            return ask(calls -> calls.check(log, append));
        }

        @Override
        public KeyFindings findKeys(List<Digest> keys) throws IOException, InterruptedException {
            return readAnywhere(peer -> {
                KeyFindings found = peer.streams().findKeys(keys);
                if (found.state() == KeyFindings.State.BEHIND || found.state() == KeyFindings.State.NO_INDEX) {
                    throw new IOException("it cannot look the keys up");
                }
                return found;
            }, learner -> findOwnKeys(learner, keys));
        }

        /** Whatever hinders this member's learner, another member may know the keys. */
        private static KeyFindings findOwnKeys(LearnerPart learner, List<Digest> keys) throws InterruptedException {
            KeyFindings found;
            try {
                found = new StreamChecks(learner).findKeys(keys);
            } catch (ProblemException e) {
                throw e.elsewhere();
            }
            if (found.state() == KeyFindings.State.BEHIND) {
                throw ProblemException.unavailable("it has no quorum, or its index of keys is not ready").elsewhere();
            }
            return found;
        }

        @Override
        public EnvelopePage envelopes(LogId log, long first) throws IOException {
            return new InProcessStreamCalls(new StreamChecks(learner())).envelopes(log, first);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    @Override
    public byte[] state() throws IOException, InterruptedException {
        try {
            return learner().calls().states().newest();
        } catch (ProblemException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public LogEnd end() throws IOException {
        LearnerPart learner = learner();
        return new LogEnd(learner.log().logId(), learner.log().last());
    }

    @Override
    public long firstInstance() throws IOException {
        return learner().log().first();
    }

    @Override
    public Newest newestSnapshot(String object) throws IOException, InterruptedException {
        LearnerPart learner = learner();
        if (!learner.hasDisk()) {
            return new Newest.KeepsNothing();
        }
        Checkpoint newest;
        try {
            newest = learner.checkpointToBeginAt(object);
        } catch (IOException e) {
            if (object.startsWith(ObjectLayout.SKIPS)) {
                throw e;
            }
            return new Newest.InDoubt(String.valueOf(e.getMessage()));
        }
        return newest == null ? new Newest.None()
                : new Newest.Has(newest.instance(),
                        Duration.ofMillis(learner.log().clock().presentMillis() - newest.timeMillis()));
    }

    @Override
    public LogId loadSnapshot(String object, long instance, OutputStream into) throws IOException {
        try {
            CheckpointCalls checkpoints = learner().calls().checkpoints();
            Checkpoint checkpoint = checkpoints.at(object, instance);
            checkpoints.writeTo(checkpoint, into);
            return checkpoint.logId();
        } catch (ProblemException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public @Nullable ObjectHistory historyOf(String object) throws IOException {
        try {
            return learner().calls().states().historyOf(object);
        } catch (ProblemException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void storeSnapshot(String object, LogId log, long instance, Body state) throws IOException {
        try {
            learner().calls().checkpoints().put(object, instance, log.toString(), replaced -> state.source().get());
        } catch (ProblemException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public String howToStore(String object, String text) throws IOException {
        return "echo " + text + " | curl -fsS -T - 'http://MEMBER/api/checkpoints/" + learner().log().last() + "?name="
                + URLEncoder.encode(object, StandardCharsets.UTF_8)
                + "' at a member's HTTP port, with an operator's token where it needs one. To give "
                + "a single node such a port, start it as member(0, \"127.0.0.1:7500\")";
    }

    @Override
    public String toString() {
        return name;
    }
}
