package io.synod.simulation;

import io.synod.protocol.ClusterLayout;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.SessionLimits;
import io.synod.simulation.option.ApplicationOptions;
import io.synod.simulation.option.ClusterOptions;
import io.synod.simulation.option.DiskOptions;
import io.synod.simulation.option.FaultOptions;
import io.synod.simulation.option.HistoryOptions;
import io.synod.simulation.option.KeepingOptions;
import io.synod.simulation.option.LearnerFaultOptions;
import io.synod.simulation.option.MemberOptions;
import io.synod.simulation.option.Mix;
import io.synod.simulation.option.NetworkOptions;
import io.synod.simulation.option.Options;
import io.synod.simulation.option.WorkloadOptions;

/** Options of clusters without random faults. */
public final class CalmOptions {

    private static final long MILLIS = 1_000_000L;

    /** Every datagram arrives, once and after 0.2 ms. */
    public static final NetworkOptions NETWORK = new NetworkOptions(200_000, 0, 0, 0, 0, MILLIS, 0, 0);

    private CalmOptions() {}

    /**
     * Returns options of a cluster with one client whose user submits nothing on its own.
     *
     * @param memory whether acceptors have no disk
     */
    public static Options of(ClusterLayout layout, boolean memory, NetworkOptions network) {
        return of(layout, memory, network, ProtocolLimits.ETHERNET_DATAGRAM_BYTES, 1_024, 0, 1 << 20, 100, 1 << 20, 1,
                MemberOptions.NONE);
    }

    /**
     * Returns options of a cluster that has two clients and decides one instance after the other, so that new members
     * take over in the next.
     *
     * @param storedInstancesMax how many instances an acceptor stores
     * @param spares how many acceptors run beside the members
     * @param spareLearners how many learners do
     */
    public static Options ofChanges(ClusterLayout layout, int storedInstancesMax, int spares, int spareLearners) {
        return of(layout, false, NETWORK, ProtocolLimits.ETHERNET_DATAGRAM_BYTES, 1_024, 10, 1 << 20, 1,
                storedInstancesMax, 2, new MemberOptions(spares, spareLearners, 0, 1));
    }

    /**
     * Returns the options of {@link #ofChanges} with a spare acceptor and learner, where so many learners must hold
     * what is trimmed.
     */
    public static Options ofOperations(ClusterLayout layout, int trimMin) {
        return with(ofChanges(layout, 1 << 20, 1, 1), trimMin, KeepingOptions.ALL, HistoryOptions.NONE);
    }

    /** Returns the options of {@link #of}, with a table that holds only so many idempotency keys. */
    public static Options ofKeys(ClusterLayout layout, boolean memory, int keysMax) {
        SessionLimits usual = SessionLimits.DEFAULT;
        return with(of(layout, memory, NETWORK), 1, KeepingOptions.ALL, HistoryOptions.NONE,
                new SessionLimits(usual.sessionsMax(), usual.windowMax(), usual.expiryInstances(), keysMax));
    }

    private static Options with(Options base, int trimMin, KeepingOptions keeping, HistoryOptions history) {
        return with(base, trimMin, keeping, history, base.cluster().sessionLimits());
    }

    private static Options with(Options base, int trimMin, KeepingOptions keeping, HistoryOptions history,
            SessionLimits limits) {
        ClusterOptions it = base.cluster();
        ClusterOptions cluster = new ClusterOptions(it.layout(), it.quorums(), it.clients(), it.memory(),
                it.datagramBytesMax(), it.valueBytesMax(), it.heartbeatNanos(), it.sessionFloor(), limits,
                it.producers(), it.clientWindow(), it.valuesPerInstanceMax(), it.inFlightMax(), it.storedInstancesMax(),
                it.learnerWindow(), it.trimQuorum(), trimMin, 0, it.allTrim(), it.trimSlack(), it.tight(),
                it.learnerMemory(), it.excludeNanos(), it.snapshotInstances(), it.sealed(), keeping);
        return new Options(base.seed(), base.mix(), base.faultyNanos(), cluster, base.network(),
                base.disk(), base.faults(), new LearnerFaultOptions(0, 0, 0, 0, 0, 0, 0, history), base.load(),
                base.members(),
                ApplicationOptions.NONE);
    }

    /** Returns options of a cluster with a spare learner, whose learners take a snapshot after every instance. */
    public static Options ofSnapshots(ClusterLayout layout) {
        return of(layout, false, NETWORK, ProtocolLimits.ETHERNET_DATAGRAM_BYTES, 1_024, 0, 1, 1, 1 << 20, 1,
                new MemberOptions(0, 1, 0, 1));
    }

    /** Returns options of a cluster whose learners keep a part of the log, and can cut it after every instance. */
    public static Options ofKeeping(ClusterLayout layout, KeepingOptions keeping, HistoryOptions history) {
        return with(of(layout, false, NETWORK, ProtocolLimits.ETHERNET_DATAGRAM_BYTES, 1_024, 0, 1, 1, 1 << 20, 1,
                MemberOptions.NONE), 1, keeping, history);
    }

    /** Returns options of a cluster with one client, whose log is formed at a given protocol level. */
    public static Options ofLevel(ClusterLayout layout, int level) {
        return of(layout, false, NETWORK, ProtocolLimits.ETHERNET_DATAGRAM_BYTES, 1_024, 0, 1 << 20, 100, 1 << 20, 1,
                new MemberOptions(0, 0, 0, 100, 0, 0, 0, level, false));
    }

    /** Returns options of a cluster whose acceptors store little, with few instances in flight and a spare learner. */
    public static Options ofFullAcceptors(ClusterLayout layout, int storedInstancesMax) {
        return of(layout, false, NETWORK, ProtocolLimits.ETHERNET_DATAGRAM_BYTES, 1_024, 10, 1 << 20, 3,
                storedInstancesMax, 1, new MemberOptions(0, 1, 0, 100));
    }

    /** Returns options of a cluster on a network of large datagrams, which trims and takes snapshots often. */
    public static Options ofLargeValues(ClusterLayout layout) {
        return of(layout, false, NETWORK, ProtocolLimits.DATAGRAM_BYTES_MAX, 1 << 20, 10, 60, 100, 1 << 20, 1,
                MemberOptions.NONE);
    }

    /** Returns options of a cluster on Ethernet that takes values of any length, and trims often. */
    public static Options ofEthernet(ClusterLayout layout, NetworkOptions network) {
        return of(layout, false, network, ProtocolLimits.ETHERNET_DATAGRAM_BYTES, ProtocolLimits.VALUE_BYTES_MAX, 1,
                1 << 20, 512, 1 << 20, 1, MemberOptions.NONE);
    }

    /** A cluster with a given number of clients, and with one spare acceptor and learner. */
    public static Options ofClients(ClusterLayout layout, NetworkOptions network, int clients) {
        return of(layout, false, network, ProtocolLimits.ETHERNET_DATAGRAM_BYTES, 1_024, 1_000, 1 << 20, 100, 1 << 20,
                clients, new MemberOptions(1, 1, 0, 100));
    }

    /** Returns options of a cluster on Ethernet that takes long values, with so many spare acceptors and learners. */
    public static Options ofSeed(long seed, ClusterLayout layout, NetworkOptions network, int spares) {
        Options base = of(layout, false, network, ProtocolLimits.ETHERNET_DATAGRAM_BYTES, 1 << 16, 0, 1 << 20, 100,
                1 << 20, 1, new MemberOptions(spares, spares, 0, 100));
        // The check of trims does not know that a disk is full, so even then acceptors must wait for all learners.
        Options it = with(base, layout.learners(), KeepingOptions.ALL, HistoryOptions.NONE);
        return new Options(seed, it.mix(), it.faultyNanos(), it.cluster(), network, it.disk(), it.faults(),
                it.learnerFaults(), it.load(), it.members(), it.applications());
    }

    private static Options of(ClusterLayout layout, boolean memory, NetworkOptions network, int datagramBytesMax,
            int valueBytesMax, long trimEvery, long snapshotInstances, int inFlightMax, int storedInstancesMax,
            int clients, MemberOptions members) {
        ClusterOptions cluster = new ClusterOptions(
                layout,
                Quorums.majority(layout.acceptors()),
                clients,
                memory,
                datagramBytesMax,
                valueBytesMax,
                50 * MILLIS,
                SessionLimits.FLOOR,
                SessionLimits.DEFAULT,
                1,
                100,
                1_000,
                inFlightMax,
                storedInstancesMax,
                1_024,
                layout.learners(),
                1,
                trimEvery,
                false,
                0,
                false,
                memory,
                0,
                snapshotInstances,
                false,
                KeepingOptions.ALL);
        return new Options(
                1,
                Mix.BROAD,
                0,
                cluster,
                network,
                new DiskOptions(MILLIS, 0, 0, MILLIS, 0),
                new FaultOptions(0, 0, 0, MILLIS, 0, layout.acceptors(), 0, 0, 0, 0, 0, 0, false, 0, 0, 0, 0, 0, 0),
                LearnerFaultOptions.NONE,
                new WorkloadOptions(WorkloadOptions.Pattern.STEADY, 1_000_000 * MILLIS, 1, 100, 5_000 * MILLIS,
                        Long.MAX_VALUE, 0, 0, 0, 0),
                members,
                ApplicationOptions.NONE);
    }
}
