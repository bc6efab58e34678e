package io.synod.proposer.pipeline;

import io.synod.proposer.setup.ProposerRules;
import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.NodeId;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.AcceptRefused;
import io.synod.protocol.message.Accepted;
import io.synod.role.Effects;
import io.synod.role.Invariant;
import io.synod.role.LinkState;
import io.synod.role.Links;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Runs phase 2 for one leadership. This class counts votes, and limits the number and the total size of the proposals
 * in flight. {@link Retransmission} sends and repeats the accepts.
 *
 * <p>The instances are kept in a ring buffer with three positions, {@code tail <= base <= next}. The instances from
 * {@code base} to {@code next} are in flight, though some of them may be decided out of order. The instances from
 * {@code tail} to {@code base} are stragglers: they are decided, but some acceptor has not accepted them. Stragglers
 * are kept while there is room. Their accepts are repeated a few times, so that more than a bare quorum stores each
 * batch.
 */
public final class Pipeline {

    private final ProposerSettings.Window limits;
    private final ProposerRules rules;
    private final int phase2;
    private final int everybody;
    private final SlotRing slots;
    private final Retransmission retransmission;

    private final List<NodeId> acceptorNodes;
    private final int datagramShare;
    /** The work space of {@link #ofQuorum}, with one element for each acceptor. */
    private final int[] limitsOfLinks;

    private Links links = Links.NONE;
    private Ballot ballot = Ballot.NONE;
    private long last = Long.MAX_VALUE;
    private int undecided;
    private long undecidedBytes;
    private long stragglerBytes;

    private long instancesDecided;
    private long checksumMismatches;

    public Pipeline(ProposerSettings settings, ProposerRules rules) {
        this.limits = settings.window();
        this.rules = rules;
        this.phase2 = settings.quorums().phase2();
        int acceptors = settings.layout().acceptors();
        this.everybody = (int) settings.layout().acceptorIds().low();
        this.slots = new SlotRing(limits.instancesMax() + 1 + limits.stragglersMax(), acceptors);
        this.retransmission = new Retransmission(settings, slots);
        this.acceptorNodes = settings.layout().acceptorNodes();
        this.datagramShare = settings.batching().batchBytesMax();
        this.limitsOfLinks = new int[acceptorNodes.size()];
    }

    /**
     * Sets the node's {@link Links}, which carry messages to peers and resend lost fragments. Each link controls
     * congestion on the way to its acceptor. The pipeline only bounds memory and the backlog of the links.
     */
    public void useLinks(Links newLinks) {
        links = newLinks;
        retransmission.useLinks(newLinks);
    }

    /**
     * Returns the current size limit, in bytes, for a batch with more than one value. A decision waits for the slowest
     * acceptor of the quickest phase-2 quorum, so the link to that acceptor sets the size. An acceptor that is down
     * does not make batches smaller, and an acceptor on the leader's own node does not make them larger.
     */
    public int batchBytes() {
        int bytes = links.areUsed() ? Math.min(ofQuorum(LinkState::batchBytes), Links.BATCH_BYTES_MAX) : 0;
        return Math.max(datagramShare, bytes);
    }

    /** Returns whether the links to every phase-2 quorum have a round trip that may exceed a time. */
    public boolean isSlowerThan(long nanos) {
        return ofQuorum(link -> link.timeoutNanos() > nanos ? 0 : 1) == 0;
    }

    /** Returns the highest limit that the links to a phase-2 quorum of acceptors all allow. */
    private int ofQuorum(ToIntFunction<LinkState> limit) {
        for (int i = 0; i < limitsOfLinks.length; i++) {
            limitsOfLinks[i] = limit.applyAsInt(links.to(acceptorNodes.get(i)));
        }
        Arrays.sort(limitsOfLinks);
        return limitsOfLinks[limitsOfLinks.length - phase2];
    }

    /** Begins a leadership whose first proposal goes into the instance {@code first}. */
    public void begin(Ballot leadership, long first) {
        ballot = leadership;
        last = Long.MAX_VALUE;
        restart(first);
    }

    /** Sets the last instance that the present members decide. Nothing is proposed after it. */
    public void endAfter(long instance) {
        last = instance;
    }

    /** Ends a leadership, and forgets the proposals in flight. */
    public void end() {
        ballot = Ballot.NONE;
        restart(slots.next());
    }

    private void restart(long first) {
        slots.restart(first);
        retransmission.restart(first);
        undecided = 0;
        undecidedBytes = 0;
        stragglerBytes = 0;
    }

    /** Sets the acceptors that vote in this log. Nothing is sent to other acceptors. */
    public void setMembers(int acceptorBits, long nowNanos) {
        retransmission.setMembers(acceptorBits, nowNanos);
        settle();
    }

    public boolean isMember(int acceptor) {
        return retransmission.isMember(acceptor);
    }

    /**
     * Returns whether a batch may be proposed now. A batch that is not full ({@code complete} is false) must wait for
     * more values while at least {@code partialInstancesMax} instances are undecided.
     */
    public boolean hasRoom(boolean complete) {
        if (slots.next() > last) {
            return false;
        }
        long inFlight = slots.next() - slots.base();
        if (undecided == 0) {
            return inFlight < limits.instancesMax();
        }
        if (!complete && undecided >= limits.partialInstancesMax()) {
            return false;
        }
        // Values that the links cannot carry soon stay in the queue, where a change of leader does not make acceptors
        // report them. A second batch is always allowed, so that no link idles while votes come back.
        boolean linksHaveRoom = undecided == 1 || undecidedBytes < ofQuorum(LinkState::backlogBytes);
        return linksHaveRoom && undecidedBytes < limits.bytesMax() && inFlight < limits.instancesMax();
    }

    /**
     * Returns whether a new membership may be proposed now. A membership need not wait for room in the window.
     * Acceptors with full stores refuse the batches in flight, so the window might stay full until the members have
     * changed (rule M25).
     *
     * @param distance the membership takes effect this many instances after the instance that decides it. At most this
     *     many instances may be undecided (rule M2)
     */
    public boolean hasRoomForMembers(int distance) {
        long inFlight = slots.next() - slots.base();
        return slots.next() <= last && inFlight < distance && inFlight <= limits.instancesMax();
    }

    /** Sends the accept of the next instance. */
    public void propose(Bytes batch, long nowNanos, Effects out) {
        evictStragglers();
        long instance = slots.next();
        Slot slot = slots.at(instance);
        Invariant.check(slot.accept == null, "S5", "the slot of instance %d is in use", instance);
        Accept accept = new Accept(ballot, instance, batch);
        slot.fill(accept);
        slots.raiseNext();
        undecided++;
        undecidedBytes += slot.bytes;
        retransmission.send(slot, accept, nowNanos, out);
    }

    private void evictStragglers() {
        while (slots.tail() < slots.base()
                && (stragglers() > limits.stragglersMax() || stragglerBytes > limits.stragglerBytesMax())) {
            dropTail();
        }
    }

    private void dropTail() {
        release(slots.at(slots.tail()));
        slots.raiseTail();
    }

    private void release(Slot slot) {
        if (slot.accept != null) {
            stragglerBytes -= slot.bytes;
            slot.accept = null;
        }
    }

    public void onAccepted(int acceptor, Accepted vote, long nowNanos) {
        if (!vote.ballot().equals(ballot)) {
            return;
        }
        retransmission.onRoom(acceptor);
        if (!slots.contains(vote.instance())) {
            return;
        }
        Slot slot = slots.at(vote.instance());
        int bit = 1 << acceptor;
        if (slot.accept == null || (slot.votes & bit) != 0) {
            return;
        }
        if (vote.checksum() != slot.checksum) {
            checksumMismatches++;
            return;
        }
        retransmission.onVote(acceptor, vote.instance(), nowNanos);
        slot.votes |= bit;
        if (!slot.decided && rules.decides(slot.votes, phase2)) {
            markDecided(slot);
        }
        if (slot.votes == everybody && slot.decided) {
            release(slot);
        }
        settle();
    }

    private void markDecided(Slot slot) {
        slot.decided = true;
        instancesDecided++;
        undecided--;
        undecidedBytes -= slot.bytes;
        stragglerBytes += slot.bytes;
    }

    /**
     * Advances the ring's base past the decided instances. Then frees slots from the tail, and stops at the first slot
     * that is undecided or still awaits an acceptor's answer.
     */
    private void settle() {
        slots.raiseBase();
        while (slots.tail() < slots.base() && retransmission.isDone(slots.at(slots.tail()))) {
            dropTail();
        }
        if (isIdle()) {
            retransmission.onIdle();
        }
    }

    public void onRefused(int acceptor, AcceptRefused refusal, long nowNanos) {
        if (refusal.ballot().equals(ballot) && slots.contains(refusal.instance())) {
            retransmission.onRefused(acceptor, refusal.reason(), nowNanos);
        }
    }

    /** Records that an acceptor has trimmed, and so has room again. */
    public void onRoom(int acceptor) {
        retransmission.onRoom(acceptor);
    }

    /**
     * Records that an acceptor has trimmed up to {@code trimPoint}. Those instances are decided, so their accepts are
     * no longer sent.
     */
    public void onTrimmed(long trimPoint) {
        if (trimPoint < slots.tail()) {
            return;
        }
        if (trimPoint >= slots.next()) {
            restart(trimPoint + 1);
            return;
        }
        for (long i = slots.tail(); i <= trimPoint; i++) {
            Slot slot = slots.at(i);
            if (!slot.decided) {
                markDecided(slot);
            }
            slot.votes = everybody;
        }
        settle();
    }

    /** Repeats the accepts that seem to be lost. */
    public void onRound(long nowNanos, Effects out) {
        retransmission.onRound(nowNanos, out);
    }

    public long nextDeadlineNanos() {
        return retransmission.nextDeadlineNanos();
    }

    /** The next instance to propose in. */
    public long next() {
        return slots.next();
    }

    /** The highest instance up to which all instances are decided. */
    public long watermark() {
        return slots.base() - 1;
    }

    /** Returns whether nothing is in flight. */
    public boolean isIdle() {
        return slots.base() == slots.next();
    }

    /**
     * Returns whether nothing new can be decided because the stores of too many acceptors are full.
     *
     * @param awayBits the acceptors that are silent or do not vote in this log, as a bit set
     */
    public boolean isStorageFull(int awayBits) {
        int full = retransmission.fullBits();
        return full != 0 && !rules.decides(everybody & ~full & ~awayBits, phase2);
    }

    public boolean isFull(int acceptor) {
        return retransmission.isFull(acceptor);
    }

    public int undecided() {
        return undecided;
    }

    public long undecidedBytes() {
        return undecidedBytes;
    }

    public long windowBytes() {
        return limits.bytesMax();
    }

    public int stragglers() {
        return (int) (slots.base() - slots.tail());
    }

    public RetransmissionTimer timer(int acceptor) {
        return retransmission.timer(acceptor);
    }

    public long instancesDecided() {
        return instancesDecided;
    }

    public long retransmissions() {
        return retransmission.retransmissions();
    }

    public long checksumMismatches() {
        return checksumMismatches;
    }
}
