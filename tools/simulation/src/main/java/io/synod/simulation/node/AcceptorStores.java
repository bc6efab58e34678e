package io.synod.simulation.node;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.protocol.Ids;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.role.Write;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.reference.DecidedMembers;
import io.synod.simulation.world.FaultCounters;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What is durable at each acceptor, and which members have forgotten what they knew. */
public final class AcceptorStores {

    private final ClusterChecker checker;
    private final Checks checks;
    private final FaultCounters faults;
    /** The acceptors that form the present log. */
    private Ids founders;
    private final int forgetfulMax;
    private final boolean mayHalt;
    private final @Nullable AcceptorDisk[] stores;

    /** By acceptor: the id of its store; unknown where it has none. */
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
    public AcceptorStores(ClusterChecker checker, Checks checks, FaultCounters faults, int first, int spares,
            int forgetfulMax) {
        this.checker = checker;
        this.checks = checks;
        this.faults = faults;
        this.founders = Ids.below(first);
        this.mayHalt = forgetfulMax >= first;
        this.forgetfulMax = forgetfulMax;
        this.stores = new AcceptorDisk[first + spares];
        this.usable = new StorageId[first + spares];
        Arrays.fill(usable, StorageId.UNKNOWN);
    }

    /** Returns what an acceptor starts with; {@code fresh} is the storage id of a new store if it has none. */
    public AcceptorRecovery start(int acceptor, StorageId fresh) {
        AcceptorDisk store = stores[acceptor];
        if (store == null) {
            store = new AcceptorDisk(fresh, new SeededRandom(fresh.random()), checks);
            stores[acceptor] = store;
            usable[acceptor] = fresh;
            rejoining.clear(acceptor);
            checker.storeCreated(acceptor, fresh);
        }
        checker.acceptorStarted(acceptor);
        return store.start();
    }

    /** The store of an acceptor, which must have one. */
    public AcceptorDisk storeOf(int acceptor) {
        return Objects.requireNonNull(stores[acceptor]);
    }

    /** Writes of an acceptor have become durable, in this order. */
    public void durable(int acceptor, List<Write> writes) {
        if (stores[acceptor] == null) {
            return;
        }
        stored(acceptor, writes);
        storeOf(acceptor).commit(writes);
    }

    /** An acceptor crashes in the middle of a commit. */
    public void commitTorn(int acceptor, List<Write> writes) {
        if (stores[acceptor] != null) {
            stored(acceptor, storeOf(acceptor).breakOff(writes, true));
        }
    }

    /** A commit fails: the acceptor must not vote before its next start. */
    public void commitFailed(int acceptor, List<Write> writes) {
        stored(acceptor, storeOf(acceptor).breakOff(writes, false));
        checker.commitFailed(acceptor);
    }

    private void stored(int acceptor, List<Write> writes) {
        checker.durable(acceptor, writes);
        for (Write write : writes) {
            if (write instanceof AcceptorWrite.ToldToRejoin) {
                rejoining.set(acceptor);
            } else if (write instanceof AcceptorWrite.LogFormed && rejoining.get(acceptor)) {
                faults.rejoined++;
            }
        }
    }

    /** Returns the batches in an acceptor's files, also those that were overwritten or trimmed and are not purged. */
    public List<AcceptorWrite.BatchAccepted> inFiles(int acceptor) {
        AcceptorDisk store = stores[acceptor];
        return store == null ? List.of() : store.inFiles();
    }

    /** An acceptor that is down loses its store to damage, if it has one. */
    public void wipe(int acceptor) {
        if (stores[acceptor] != null) {
            storeOf(acceptor).ruin();
            stores[acceptor] = null;
            usable[acceptor] = StorageId.UNKNOWN;
            forgot.set(acceptor, founders.contains(acceptor));
            faults.forgotten++;
        }
    }

    /** All acceptors, which are down, get empty stores. The given ones will form another log. */
    public void emptyAll(Ids next) {
        founders = next;
        Arrays.fill(stores, null);
        Arrays.fill(usable, StorageId.UNKNOWN);
        forgot.clear();
    }

    private DecidedMembers members() {
        return checker.log().decided().members();
    }

    /**
     * Returns an instance of each membership that the cluster needs: the newest, and the one before until that is
     * trimmed.
     */
    public long[] neededMemberships() {
        long start = members().newestStart();
        boolean isTrimmed = IntStream.range(0, stores.length)
                .anyMatch(acceptor -> isIntact(acceptor, start) && checker.trimPoint(acceptor) >= start - 1);
        return start == 1 || isTrimmed ? new long[] {start} : new long[] {start - 1, start};
    }

    /**
     * Returns whether an acceptor has the store with which it decides an instance, or will form the log with the one it
     * has.
     */
    public boolean isIntact(int acceptor, long instance) {
        // One that could not join the log before another forgot may never learn that all have noted it.
        return (usable[acceptor].isKnown() && members().votes(acceptor, usable[acceptor], instance))
                || (members().at(instance) == null && founders.contains(acceptor) && forgot.isEmpty());
    }

    /**
     * Returns how many more of the acceptors that decide an instance are intact than a quorum needs; negative if too
     * few are.
     */
    public int spare(long instance, IntPredicate gone) {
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
    public boolean mayForget(int acceptor) {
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
