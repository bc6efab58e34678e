package io.synod.simulation.option;

import io.synod.protocol.Levels;
import io.synod.simulation.random.SeededRandom;

/**
 * All options of a run.
 *
 * @param seed what they were drawn from
 * @param mix which part of the space of options they were drawn from
 * @param faultyNanos how long faults continue, in simulated time; then everything heals, and the cluster must make
 *     progress
 * @param cluster the cluster and its configuration
 * @param network the network
 * @param disk the disks
 * @param faults what goes wrong with nodes and links
 * @param learnerFaults what goes wrong with learners' stores
 * @param load what the users do
 * @param members how the members of the cluster change
 * @param applications what applications with replicated objects do
 */
public record Options(
        long seed,
        Mix mix,
        long faultyNanos,
        ClusterOptions cluster,
        NetworkOptions network,
        DiskOptions disk,
        FaultOptions faults,
        LearnerFaultOptions learnerFaults,
        WorkloadOptions load,
        MemberOptions members,
        ApplicationOptions applications) {

    private static final long SECOND = 1_000_000_000L;

    /** Draws all options from a seed. */
    public static Options draw(long seed, Mix mix) {
        SeededRandom random = new SeededRandom(seed).fork("options").fork(mix.name());
        if (mix == Mix.CONNECTIONS) {
            Options other = draw(seed, random.pick(Mix.BROAD, Mix.ELECTIONS, Mix.ERASURES, Mix.ERASURES, Mix.OPERATIONS,
                    Mix.RECOVERIES, Mix.SNAPSHOTS, Mix.STREAMS));
            return other.as(mix, other.members.atLevel(Levels.OWN.highest()));
        }
        if (mix == Mix.AGGREGATES) {
            Options other = draw(seed, random.pick(Mix.ERASURES, Mix.ERASURES, Mix.ERASURES, Mix.SNAPSHOTS));
            return new Options(seed, mix, other.faultyNanos, other.cluster, other.network, other.disk, other.faults,
                    other.learnerFaults, other.load.light(), other.members.atLevel(Levels.OWN.highest()),
                    ApplicationOptions.NONE);
        }
        if (mix == Mix.OWNERS) {
            Options other = draw(seed, random.pick(Mix.ERASURES, Mix.SNAPSHOTS, Mix.STREAMS, Mix.STREAMS, Mix.STREAMS));
            return other.as(mix, other.members);
        }
        // Sometimes minutes, so that datagrams replayed very late meet a cluster that has moved on.
        long faultyNanos = (mix == Mix.BROAD || mix == Mix.RECOVERIES) && random.chance(0.03) ? 240 * SECOND
                : (mix.hasErasures() ? random.between(10, 20) : random.between(25, 45)) * SECOND;
        Mix like = !mix.isAboutStreams() || mix == Mix.SNAPSHOTS || mix == Mix.HISTORY ? mix
                : random.fork("like").pick(Mix.BROAD, Mix.OPERATIONS, Mix.RECOVERIES, Mix.SESSIONS,
                        Mix.SESSIONS, Mix.STORES, Mix.MEMBERS, Mix.TRIMMING);
        Mix drawn = switch (like) {
            case BROAD -> random.fork("mix").chance(0.1) ? Mix.OPERATIONS : like;
            case RECOVERIES -> Mix.BROAD;
            default -> like;
        };
        ClusterOptions cluster = ClusterOptions.draw(random.fork("cluster"), drawn);
        MemberOptions members =
                MemberOptions.draw(random.fork("members"), like == Mix.RECOVERIES ? like : drawn, cluster);
        return new Options(
                seed,
                mix,
                faultyNanos,
                cluster,
                NetworkOptions.draw(random.fork("network"), drawn, faultyNanos),
                DiskOptions.draw(random.fork("disk")),
                FaultOptions.draw(random.fork("faults"), drawn, cluster),
                LearnerFaultOptions.draw(random.fork("learner faults"), drawn, cluster),
                WorkloadOptions.draw(random.fork("load"), mix.isAboutStreams() ? mix : drawn, cluster),
                members,
                ApplicationOptions.draw(random.fork("applications"), mix));
    }

    /** Returns the same run in a cluster that is formed at a protocol level, and whose leaders do not raise it. */
    public Options atLevel(int level) {
        return as(mix, members.atLevel(level));
    }

    private Options as(Mix own, MemberOptions ownMembers) {
        return new Options(seed, own, faultyNanos, cluster, network, disk, faults, learnerFaults, load,
                ownMembers, applications);
    }

    /** Whether a learner keeps its log on a disk. */
    public boolean hasDisk(int learner) {
        return !cluster.learnerMemory() && !learnerFaults.history().inMemory().contains(learner);
    }

    /** Returns the options as text for a reader. */
    public String describe() {
        return String.join("\n", cluster.toString(), network.toString(), disk.toString(), faults.toString(),
                learnerFaults.toString(),
                load.toString(), members.toString(), applications.toString());
    }

    /** Returns whether most erasures go to the stream in which only the mark tells an update of them (rule E13). */
    public boolean aimsAtUpdates() {
        return seed % 5 == 4;
    }
}
