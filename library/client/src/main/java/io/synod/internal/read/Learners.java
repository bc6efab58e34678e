package io.synod.internal.read;

import io.synod.cluster.ClusterFile;
import io.synod.cluster.ServiceCalls;
import io.synod.protocol.LogId;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.submission.StreamCalls;
import io.synod.udp.PeerAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;

/** The learners that the library reads from. Those in other processes follow the changes of members. Thread-safe. */
public final class Learners {

    /** The learners of one membership; its number is 0 for those of the cluster file. */
    private record Known(LogId log, int number, List<LearnerCalls> all) {}

    private final Function<Membership, List<LearnerCalls>> ofMembers;
    private final List<Supplier<Memberships>> sources = new CopyOnWriteArrayList<>();
    private volatile Known known;

    /** Makes learners that never change; there is at least one. */
    public Learners(List<LearnerCalls> all) {
        this(all, members -> all);
    }

    private Learners(List<LearnerCalls> first, Function<Membership, List<LearnerCalls>> ofMembers) {
        this.known = new Known(LogId.UNKNOWN, 0, first);
        this.ofMembers = ofMembers;
    }

    /** Returns learners in other processes, by their HTTP addresses. */
    public static Learners at(ServiceCalls calls, List<PeerAddress> addresses) {
        return new Learners(over(calls, addresses));
    }

    private static List<LearnerCalls> over(ServiceCalls calls, List<PeerAddress> addresses) {
        return addresses.stream().<LearnerCalls>map(address -> new HttpLearner(calls, address)).toList();
    }

    /**
     * Returns the learners of a cluster file, and later those of the members that a {@linkplain #follow client} knows.
     */
    public static Learners of(ClusterFile cluster, ServiceCalls calls) {
        return new Learners(over(calls, cluster.learnerAddresses()),
                members -> over(calls, cluster.learnerAddresses(members)));
    }

    /** Takes the members from a client node from now on, whenever that knows newer ones. */
    public void follow(Supplier<Memberships> memberships) {
        sources.add(memberships);
    }

    /** Returns the present learners; there is at least one. */
    public List<LearnerCalls> all() {
        for (Supplier<Memberships> source : sources) {
            Memberships told = source.get();
            Membership newest = told.newest();
            // The first membership has no addresses, since each node goes by its own list then.
            if (newest.number() > 1 && (newest.number() != known.number || !told.logId().equals(known.log))
                    && sources.stream().allMatch(other -> other.get().number() <= newest.number())) {
                List<LearnerCalls> members = ofMembers.apply(newest);
                known = new Known(told.logId(), newest.number(), members.isEmpty() ? known.all : members);
            }
        }
        return known.all;
    }

    /** Draws the learner to begin with, so that applications spread over all learners. */
    int any() {
        return ThreadLocalRandom.current().nextInt(all().size());
    }

    /** Returns a learner by any number, which counts round. */
    public LearnerCalls get(long number) {
        List<LearnerCalls> all = all();
        return all.get(Math.floorMod(number, all.size()));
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
