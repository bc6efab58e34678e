package io.synod.cli.log;

import io.synod.cli.remote.ClusterAccess;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.Roster;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ServiceCalls;
import io.synod.internal.read.LogFeed;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.LogId;
import io.synod.response.ValuePage;
import io.synod.udp.address.PeerAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The log as one learner at a time gives it. Unless the user has named that learner, another one can take over. One
 * thread uses it.
 */
final class LearnerFeed implements AutoCloseable {

    private static final Duration MEMBERS_PERIOD = Duration.ofSeconds(5);
    private static final Duration ANSWER_MAX = Duration.ofSeconds(2);

    private final ClusterAccess.@Nullable Direct members;
    private final List<String> streams;
    /** The learners that have failed at {@link #failedAt}. None is tried twice at one position. */
    private final Set<PeerAddress> failed = new HashSet<>();
    private String failedAt = "";
    private final Thread membersWatch = Thread.ofVirtual().name("members").unstarted(this::watchMembers);
    private volatile @Nullable ClusterFile cluster;
    private JsonCalls learner;
    private LogFeed feed;
    private String consumer = "";
    private long epoch;
    private @Nullable JsonCalls successor;
    /** The learners with which the present one is compared, and their addresses. */
    private @Nullable Learners rivals;
    private List<PeerAddress> rivalAddresses = List.of();

    /**
     * @param from where to begin, as {@code --from} says it
     * @param streams names and prefixes; none for all values
     * @param members leads to the other learners; null to stay with this learner, or with its connection
     */
    LearnerFeed(JsonCalls learner, String from, List<String> streams, ClusterAccess.@Nullable Direct members) {
        this.streams = streams;
        this.learner = learner;
        this.members = members;
        this.cluster = members == null ? null : members.roster().file();
        this.feed = LogFeed.at(learner.asLearner(), from);
        feed.filter(streams);
        membersWatch.start();
    }

    /** Returns the names and prefixes that are read; none for all values. */
    List<String> streams() {
        return streams;
    }

    /**
     * Keeps the list of members current while the log is read. By the time the learner fails, or its silence is
     * noticed, all members that were known at the start may have been replaced.
     */
    private void watchMembers() {
        for (ClusterFile known = cluster; known != null; known = cluster) {
            try {
                Thread.sleep(MEMBERS_PERIOD);
                cluster = Roster.find(known, calls()).file();
            } catch (InterruptedException _) {
                return;
            } catch (CommandFailure e) {
                // The reading thread meets any other failure itself, and reports it, when it needs another learner.
                if (e.status() == ExitStatus.INTERRUPTED) {
                    return;
                }
            }
        }
    }

    private ServiceCalls calls() {
        return Objects.requireNonNull(members).calls();
    }

    /** Calls the learner that is read at present. */
    JsonCalls learner() {
        return learner;
    }

    LogFeed feed() {
        return feed;
    }

    /** Returns whether the learner hangs or brings nothing while others go on. It must be asked again and again. */
    boolean isOutrun() {
        ClusterFile file = cluster;
        if (file == null) {
            return false;
        }
        List<PeerAddress> addresses = file.learnerAddresses();
        if (rivals == null || !addresses.equals(rivalAddresses)) {
            rivalAddresses = addresses;
            rivals = Learners.at(calls(), addresses);
        }
        return feed.isOutrunAmong(rivals);
    }

    /** Returns whether another learner serves, which {@link #moveOn} then turns to. */
    boolean hasSuccessor() {
        if (members == null) {
            return false;
        }
        if (!feed.from().equals(failedAt)) {
            failedAt = feed.from();
            failed.clear();
        }
        failed.add(learner.address());
        return findsSuccessor(_ -> true);
    }

    /** As {@link #hasSuccessor}, for a learner that has only paused: one that has paused too would be no better. */
    boolean hasDeliveringSuccessor() {
        return findsSuccessor(other -> !other.address().equals(learner.address()) && delivers(other));
    }

    private static boolean delivers(JsonCalls other) {
        ValuePage page = other.tryGetLocal("/api/values?from=latest", ANSWER_MAX).ifOk(ValuePage.class);
        return page != null && page.paused() == null;
    }

    private boolean findsSuccessor(Predicate<JsonCalls> fits) {
        ClusterFile file = cluster;
        if (successor == null && file != null) {
            Roster roster = Roster.find(file, calls());
            cluster = roster.file();
            boolean hasMoved = !feed.from().equals(failedAt);
            successor = roster.learners().stream()
                    .filter(one -> roster.serves(one) && (hasMoved || !failed.contains(one.http())))
                    .map(one -> new JsonCalls(one, calls())).filter(fits).findFirst().orElse(null);
        }
        return successor != null;
    }

    /** Goes on at the same position with the learner that {@link #hasSuccessor} has found. */
    void moveOn() {
        learner = Objects.requireNonNull(successor);
        successor = null;
        // With the log's id the successor refuses a position of another log.
        reopen(feed.log(), feed.from());
    }

    /** Begins anew, for the owner of a consumer's epoch. */
    void restart(String from, String ownedConsumer, long ownersEpoch) {
        consumer = ownedConsumer;
        epoch = ownersEpoch;
        failed.clear();
        reopen(LogId.UNKNOWN, from);
    }

    private void reopen(LogId log, String from) {
        feed.close();
        feed = LogFeed.inLog(learner.asLearner(), log, from);
        feed.filter(streams);
        feed.fence(consumer, epoch);
    }

    /** Returns the present learners if this feed follows the members, and else the given. Any thread may call it. */
    Learners learnersOr(Learners known) {
        ClusterFile file = cluster;
        return file == null ? known : Learners.at(calls(), file.learnerAddresses());
    }

    @Override
    public void close() {
        membersWatch.interrupt();
        feed.close();
    }
}
