package io.synod.internal.read.learner;

import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.Endpoint;
import io.synod.cluster.http.HttpEndpoint;
import io.synod.cluster.http.ServiceCalls;
import io.synod.internal.Failure;
import io.synod.protocol.LogId;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.stream.StreamListing;
import io.synod.read.ListRequest;
import io.synod.read.LogEnd;
import io.synod.submission.StreamCalls;
import io.synod.submission.concurrent.HedgedCalls;
import io.synod.submission.concurrent.Workers;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The learners that the library reads from. Those in other processes follow the changes of members. Thread-safe. */
public final class Learners {

    /** The learners of one membership; its number is 0 for those of the cluster file. */
    private record Known(LogId log, int number, List<LearnerCalls> all) {}

    private final Function<Membership, List<LearnerCalls>> ofMembers;
    /** The client nodes, each with the log in which it was seen last. */
    private final Map<Supplier<Memberships>, LogId> sources = new LinkedHashMap<>();
    private final Set<LogId> left = new HashSet<>();
    private volatile Known known;
    private final boolean spreads;
    /** Counts round to the learner that gets all short reads, which then share messages and read indexes. */
    private final int home;
    private final Workers workers = new Workers("synod-question", Integer.MAX_VALUE);
    private final HedgedCalls subscriptions = new HedgedCalls(workers);
    private final HedgedCalls reads = new HedgedCalls(workers);
    private final ValueLimit valueLimit = new ValueLimit(this);
    private final SnapshotWaiting snapshots = new SnapshotWaiting.OnThreads(new HedgedCalls(workers));
    /** The monitor of this field guards it. */
    private final LearnerComparison<LearnerCalls> comparison = new LearnerComparison<>();

    /** Makes learners that never change, in the order in which they are asked; there is at least one. */
    public Learners(List<LearnerCalls> all) {
        this(all, members -> all, false);
    }

    private Learners(List<LearnerCalls> first, Function<Membership, List<LearnerCalls>> ofMembers, boolean spreads) {
        this.spreads = spreads;
        this.home = spreads ? ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE) : 0;
        this.known = new Known(LogId.UNKNOWN, 0, first);
        this.ofMembers = ofMembers;
    }

    /** Returns learners in other processes, by their HTTP addresses. */
    public static Learners at(ServiceCalls calls, List<PeerAddress> addresses) {
        return new Learners(addresses.stream().<LearnerCalls>map(address -> new HttpLearner(calls, address)).toList());
    }

    /**
     * Returns the learners of a cluster file, and later those of the members that a {@linkplain #follow client} knows.
     */
    public static Learners of(ClusterFile cluster, ServiceCalls calls) {
        return of(cluster, calls, address -> new HttpEndpoint(calls, address));
    }

    /** Returns the same learners, each with the given endpoint of its HTTP address. */
    public static Learners of(ClusterFile cluster, ServiceCalls calls, Function<PeerAddress, Endpoint> endpoints) {
        Function<PeerAddress, LearnerCalls> at = address -> new HttpLearner(calls, address, endpoints.apply(address));
        return new Learners(cluster.learnerAddresses().stream().map(at).toList(),
                members -> cluster.learnerAddresses(members).stream().map(at).toList(), true);
    }

    /** Takes the members from a client node from now on, whenever that knows newer ones. */
    public synchronized void follow(Supplier<Memberships> memberships) {
        sources.put(memberships, LogId.UNKNOWN);
    }

    /** Returns the present learners; there is at least one. */
    public List<LearnerCalls> all() {
        Memberships told = newestTold();
        Known last = known;
        // The first membership has no addresses, since each node goes by its own list then.
        if (told != null && told.number() > 1 && (told.number() != last.number || !told.logId().equals(last.log))) {
            List<LearnerCalls> members = ofMembers.apply(told.newest());
            last = new Known(told.logId(), told.number(), members.isEmpty() ? last.all : members);
            known = last;
        }
        return last.all;
    }

    /** An idle client node may still be in a log that another client node has left. */
    private synchronized @Nullable Memberships newestTold() {
        List<Memberships> told = new ArrayList<>();
        for (Map.Entry<Supplier<Memberships>, LogId> source : sources.entrySet()) {
            Memberships present = source.getKey().get();
            if (present.areOfOtherLogThan(source.getValue())) {
                left.add(source.getValue());
                left.remove(present.logId());
            }
            source.setValue(present.logId());
            told.add(present);
        }
        Memberships newest = null;
        for (Memberships one : told) {
            if (!left.contains(one.logId()) && (newest == null || one.number() > newest.number())) {
                newest = one;
            }
        }
        return newest;
    }

    /** Returns the index of the learner to begin with. Applications spread over all learners of a cluster. */
    public int any() {
        return spreads ? ThreadLocalRandom.current().nextInt(all().size()) : 0;
    }

    /** Returns the present learners, beginning with the given one; with the usual one if that is null or has left. */
    public List<LearnerCalls> beginningWith(@Nullable LearnerCalls first) {
        List<LearnerCalls> all = new ArrayList<>(all());
        int index = first == null ? -1 : all.indexOf(first);
        Collections.rotate(all, -(index < 0 ? home : index));
        return all;
    }

    /** Returns what runs calls to learners in the background. Whoever closes the connections ends its threads. */
    public Workers workers() {
        return workers;
    }

    public HedgedCalls subscriptions() {
        return subscriptions;
    }

    /** Returns what makes the calls that any one learner can answer. */
    public HedgedCalls reads() {
        return reads;
    }

    /**
     * Returns the first answer of some learners to a call that is harmless to repeat.
     *
     * @param explain says what a refusal means to the caller
     * @throws Failure as {@link #failureAmong} gives it
     */
    public <R> HedgedCalls.Answered<LearnerCalls, R> ask(List<LearnerCalls> inOrder,
            HedgedCalls.Call<LearnerCalls, R> call, BiFunction<LearnerCalls, LearnerException, Failure> explain)
            throws InterruptedException {
        List<HedgedCalls.Outcome<LearnerCalls, R>> outcomes = reads.first(inOrder, call);
        if (outcomes.getLast() instanceof HedgedCalls.Answered<LearnerCalls, R> answered) {
            return answered;
        }
        throw failureAmong(outcomes, explain);
    }

    /** Returns the failure that says most: a loss before a position that is gone, and any refusal before silence. */
    public static <R> Failure failureAmong(List<HedgedCalls.Outcome<LearnerCalls, R>> outcomes,
            BiFunction<LearnerCalls, LearnerException, Failure> explain) {
        Failure refused = null;
        Failure silent = null;
        for (HedgedCalls.Outcome<LearnerCalls, R> outcome : outcomes) {
            if (outcome instanceof HedgedCalls.Failed(LearnerCalls learner, LearnerException why)) {
                Failure next = explain.apply(learner, why);
                if (why.isLoss()) {
                    return next;
                }
                refused = refused == null || next instanceof Failure.LogGone ? next : refused;
            } else if (silent == null && outcome instanceof HedgedCalls.Failed(LearnerCalls learner, IOException why)) {
                silent = new Failure("no learner answers (" + learner + ": " + why + ")", why);
            }
        }
        return Objects.requireNonNull(refused == null ? silent : refused);
    }

    /**
     * Returns a page of the list of streams.
     *
     * @throws Failure if no learner gives the page. Its cause is a {@link LearnerException} if a learner has refused
     */
    public StreamListing listStreams(ListRequest request) throws InterruptedException {
        return ask(beginningWith(null), one -> one.listStreams(request),
                (learner, why) -> new Failure(why.reason(), why)).answer();
    }

    public ValueLimit valueLimit() {
        return valueLimit;
    }

    public SnapshotWaiting snapshots() {
        return snapshots;
    }

    /**
     * Returns whether a learner is {@linkplain LearnerComparison outrun} by another, as far as that is known. The call
     * does not wait. It has all learners asked for later calls, at most once a second.
     */
    public boolean isOutrun(LearnerCalls learner) {
        List<LearnerCalls> all = all();
        if (all.size() == 1) {
            return false;
        }
        synchronized (comparison) {
            comparison.toAsk(all, System.nanoTime()).forEach(one -> workers.execute(() -> askForEnd(one)));
            return comparison.isOutrun(learner);
        }
    }

    private void askForEnd(LearnerCalls learner) {
        LogEnd end = null;
        try {
            end = learner.end();
        } catch (IOException ignored) {
            // A reader of this learner meets the failure itself.
        } finally {
            synchronized (comparison) {
                comparison.onAnswer(learner, end);
            }
        }
    }

    /** Returns what asks those learners about appends that can be reached, as far as that is known without asking. */
    public List<StreamCalls> streamCalls() {
        List<StreamCalls> reached = new ArrayList<>();
        for (LearnerCalls learner : all()) {
            try {
                reached.add(learner.streams());
            } catch (IOException ignored) {
                // A learner in this process is down or cut off.
            }
        }
        return reached;
    }
}
