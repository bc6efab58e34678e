package io.synod.node.learner.call;

import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.learner.peer.PeerSource;
import io.synod.node.policy.exchange.CheckpointExchange.Offer;
import io.synod.node.policy.retention.DropGuard;
import io.synod.node.problem.ProblemException;
import io.synod.response.CheckpointInfo;
import io.synod.response.ProblemType;
import io.synod.submission.concurrent.HedgedCalls;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Gives a {@link DropGuard} the checkpoints of all learners. Thread-safe. */
public final class CheckpointCover {

    /** A learner asks its peers for their checkpoints at least every eight seconds. */
    private static final Duration COPY_WAIT = Duration.ofSeconds(20);

    private static final Duration POLL = Duration.ofMillis(500);
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final DeliveredLog log;
    private final Checkpoints checkpoints;
    private final PeerCalls peers;
    private final HedgedCalls calls;

    public CheckpointCover(DeliveredLog log, Checkpoints checkpoints, PeerCalls peers) {
        this.log = log;
        this.checkpoints = checkpoints;
        this.peers = peers;
        this.calls = new HedgedCalls(peers.scheduler());
    }

    /** Returns this learner's checkpoints of applications that would lose the log after them. */
    List<CheckpointInfo> strandedHere(long through) {
        Map<String, Long> stranded = new DropGuard(log.first(), List.of(own())).stranded(through);
        return checkpoints.newestOfEach().stream().filter(one -> stranded.containsKey(one.name()))
                .map(CheckpointInfo::of).toList();
    }

    /**
     * Waits until the applications can do without the log up to an instance.
     *
     * @throws ProblemException if a checkpoint needs that part, or stays at one learner
     */
    void awaitCover(long through) throws InterruptedException {
        long endNanos = peers.scheduler().nanoTime() + COPY_WAIT.toNanos();
        while (true) {
            DropGuard guard = new DropGuard(log.first(), ofDisks());
            Map<String, Long> stranded = guard.stranded(through);
            if (!stranded.isEmpty()) {
                throw ProblemException.conflict(ProblemType.CONFLICT, "an application needs the log after "
                        + stranded.entrySet().stream().map(one -> CheckpointInfo.inWords(one.getKey(), one.getValue()))
                                .collect(Collectors.joining(", and after "))
                        + ". Nothing is dropped. Store a later checkpoint, or delete the obsolete ones.");
            }
            List<String> uncopied = guard.uncopied(through);
            if (uncopied.isEmpty()) {
                return;
            }
            if (peers.scheduler().nanoTime() - endNanos >= 0) {
                throw ProblemException.unavailable("only one learner has the newest checkpoint named '"
                        + uncopied.getFirst() + "' so far. Nothing is dropped; try again.");
            }
            peers.scheduler().sleep(POLL);
        }
    }

    private List<Offer> own() {
        return checkpoints.newestOfEach().stream().map(one -> new Offer(one.instance(), one.name(), 0)).toList();
    }

    private List<List<Offer>> ofDisks() throws InterruptedException {
        List<List<Offer>> disks = new ArrayList<>(List.of(own()));
        List<URI> members = peers.addresses().get().members();
        if (!members.isEmpty()) {
            for (var outcome : calls.<URI, Optional<List<Offer>>>all(members, this::ofDisk, GRACE_NANOS)) {
                if (outcome instanceof HedgedCalls.Answered<URI, Optional<List<Offer>>> answered) {
                    answered.answer().ifPresent(disks::add);
                }
            }
        }
        return disks;
    }

    private Optional<List<Offer>> ofDisk(URI member) throws IOException {
        PeerSource peer = peers.at(member);
        return peer.held(log.logId()).holding().hasDisk() ? Optional.of(peer.checkpoints().offers()) : Optional.empty();
    }
}
