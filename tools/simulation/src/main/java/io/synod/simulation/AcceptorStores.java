package io.synod.simulation;

import io.synod.acceptor.AcceptorRecovery;
import io.synod.acceptor.AcceptorReplay;
import io.synod.acceptor.AcceptorWrite;
import io.synod.protocol.Ids;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.role.Write;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.check.DecidedMembers;
import io.synod.simulation.world.FaultCounters;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What is durable at each acceptor, and which members have forgotten what they knew. */
final class AcceptorStores {

    private final ClusterChecker checker;
    private final FaultCounters faults;
    /** The acceptors that form the present log. */
    private Ids founders;
    private final int forgetfulMax;
    private final boolean mayHalt;
    private final @Nullable AcceptorReplay[] stores;

    /** By acceptor: the instances whose batches its files have. A trimmed batch stays there until a purge. */
    private final BitSet[] inFiles;

    /** By acceptor: the id of its store; unknown where it has none, or a commit has failed. */
    private final StorageId[] usable;

    /** The acceptors whose stores were told to rejoin, and are no members yet. */
    private final BitSet rejoining = new BitSet();

    /** Those of the acceptors that form the log which ever forgot what they knew. */
    private final BitSet forgot = new BitSet();

    /**
     * @param first how many acceptors form the log
     * @param spares how many there are beside them
     * @param forgetfulMax how many members may have forgotten what they knew at a time; with fewer than {@code first} a
     *     quorum is always left
     */
    AcceptorStores(ClusterChecker checker, FaultCounters faults, int first, int spares, int forgetfulMax) {
        this.checker = checker;
        this.faults = faults;
        this.founders = Ids.below(first);
        this.mayHalt = forgetfulMax >= first;
        this.forgetfulMax = forgetfulMax;
        this.stores = new AcceptorReplay[first + spares];
        this.inFiles = Stream.generate(BitSet::new).limit(stores.length).toArray(BitSet[]::new);
        this.usable = new StorageId[first + spares];
        Arrays.fill(usable, StorageId.UNKNOWN);
    }

    /** Returns what an acceptor starts with; {@code fresh} is the storage id of a new store if it has none. */
    AcceptorRecovery start(int acceptor, StorageId fresh) {
        AcceptorReplay store = stores[acceptor];
        if (store == null) {
            store = new AcceptorReplay(fresh);
            stores[acceptor] = store;
            usable[acceptor] = fresh;
            inFiles[acceptor].clear();
            rejoining.clear(acceptor);
            checker.storeCreated(acceptor, fresh);
        }
        return store.recoveryToReadBack();
    }

    /** Writes of an acceptor have become durable, in this order. */
    void durable(int acceptor, List<Write> writes) {
        AcceptorReplay store = stores[acceptor];
        if (store == null) {
            return;
        }
        checker.durable(acceptor, writes);
        for (Write write : writes) {
            if (write instanceof AcceptorWrite acceptorWrite) {
                store.apply(acceptorWrite);
            }
            if (write instanceof AcceptorWrite.BatchAccepted accepted) {
                inFiles[acceptor].set((int) accepted.instance());
            } else if (write instanceof AcceptorWrite.ToldToRejoin) {
                rejoining.set(acceptor);
            } else if (write instanceof AcceptorWrite.LogFormed && rejoining.get(acceptor)) {
                faults.rejoined++;
            }
        }
    }

    /** Removes the batches up to an instance from an acceptor's files, as far as they are durably trimmed. */
    void purge(int acceptor, long through) {
        inFiles[acceptor].clear(0, (int) Math.min(through, checker.trimPoint(acceptor)) + 1);
    }

    /** The lowest instance whose batch an acceptor's files have; {@link Long#MAX_VALUE} if they have none. */
    long firstInFiles(int acceptor) {
        return stores[acceptor] == null || inFiles[acceptor].isEmpty() ? Long.MAX_VALUE
                : inFiles[acceptor].nextSetBit(0);
    }

    /** A commit failed: the store is of no use any more. */
    void commitFailed(int acceptor) {
        checker.commitFailed(acceptor);
        forget(acceptor);
    }

    /** An acceptor that is down loses its store, if it has one. */
    void wipe(int acceptor) {
        if (stores[acceptor] != null) {
            stores[acceptor] = null;
            forget(acceptor);
            faults.forgotten++;
        }
    }

    /** All acceptors, which are down, get empty stores. The given ones will form another log. */
    void emptyAll(Ids next) {
        founders = next;
        Arrays.fill(stores, null);
        Arrays.fill(usable, StorageId.UNKNOWN);
        forgot.clear();
    }

    private void forget(int acceptor) {
        usable[acceptor] = StorageId.UNKNOWN;
        forgot.set(acceptor, founders.contains(acceptor));
    }

    private DecidedMembers members() {
        return checker.log().decided().members();
    }

    /**
     * Returns an instance of each membership that the cluster needs: the newest, and the one before until that is
     * trimmed.
     */
    long[] neededMemberships() {
        long start = members().newestStart();
        boolean isTrimmed = IntStream.range(0, stores.length)
                .anyMatch(acceptor -> isIntact(acceptor, start) && checker.trimPoint(acceptor) >= start - 1);
        return start == 1 || isTrimmed ? new long[] {start} : new long[] {start - 1, start};
    }

    /**
     * Returns whether an acceptor has the store with which it decides an instance, or will form the log with the one it
     * has.
     */
    boolean isIntact(int acceptor, long instance) {
        // One that could not join the log before another forgot may never learn that all have noted it.
        return (usable[acceptor].isKnown() && members().votes(acceptor, usable[acceptor], instance))
                || (members().at(instance) == null && founders.contains(acceptor) && forgot.isEmpty());
    }

    /**
     * Returns how many more of the acceptors that decide an instance are intact than a quorum needs; negative if too
     * few are.
     */
    int spare(long instance, IntPredicate gone) {
        Quorums quorums = members().quorumsAt(instance);
        return intact(instance, gone) - Math.max(quorums.phase1(), quorums.phase2());
    }

    private int intact(long instance, IntPredicate gone) {
        return (int) IntStream.range(0, stores.length)
                .filter(acceptor -> isIntact(acceptor, instance) && !gone.test(acceptor)).count();
    }

    /**
     * Whether an acceptor may forget now. At least one member never does: with none left, nobody can tell a new log
     * from the old.
     */
    boolean mayForget(int acceptor) {
        for (long instance : neededMemberships()) {
            int intact = intact(instance, _ -> false);
            boolean isNeeded = mayHalt ? voting(instance) <= 1
                    : !checker.isFormed() || spare(instance, _ -> false) <= 0
                            || members().quorumsAt(instance).acceptors() - intact >= forgetfulMax;
            if (isNeeded && hasVotingStore(acceptor, instance)) {
                return false;
            }
        }
        return true;
    }

    private long voting(long instance) {
        return IntStream.range(0, stores.length).filter(acceptor -> hasVotingStore(acceptor, instance)).count();
    }

    /** One that may still form the log with its store counts too. */
    private boolean hasVotingStore(int acceptor, long instance) {
        return isIntact(acceptor, instance)
                || (members().at(instance) == null && founders.contains(acceptor) && !forgot.get(acceptor));
    }
}
