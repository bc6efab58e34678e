package io.synod.simulation.store;

import static io.synod.storage.BlockFile.BLOCK_BYTES;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.acceptor.state.AcceptorWrite.BatchAccepted;
import io.synod.file.StoreFiles;
import io.synod.protocol.Bytes;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.role.Write;
import io.synod.simulation.disk.SimulatedFileSystem;
import io.synod.simulation.disk.SimulatedFileSystem.Operation;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.node.AcceptorDisk;
import io.synod.simulation.node.CheckedAcceptorStore;
import io.synod.simulation.random.SeededRandom;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The life of one store, with more crashes, failures, purges and damage than the run of a cluster has time for. */
public final class StoreLife {

    private static final int STEPS = 60;
    /** This is more than the spares, the newest segment and the padding of a few batches take. */
    private static final long TRIMMED_BYTES_MAX = 6 * (256 << 10);

    private final SeededRandom random;
    private final Checks checks = new Checks();
    private final AcceptorDisk faults;
    private final CheckedAcceptorStore store;
    private final SimulatedFileSystem disk;
    private final RandomWrites writes;

    private StoreLife(long seed) {
        random = new SeededRandom(seed);
        faults = new AcceptorDisk(new StorageId(1, seed), random.fork("disk"), checks);
        store = faults.store();
        disk = store.disk();
        writes = new RandomWrites(random.fork("writes"));
    }

    /** @throws io.synod.simulation.failure.RunFailure if the store breaks a rule */
    public static void run(long seed) throws IOException, InterruptedException {
        StoreLife life = new StoreLife(seed);
        var _ = life.faults.start();
        for (int step = 0; step < STEPS; step++) {
            life.step();
        }
        life.faults.ruin();
    }

    private void step() throws IOException, InterruptedException {
        switch (random.between(0, 29)) {
            case 0, 1, 2 -> breakOff(writes.group(store.reported()));
            case 3 -> tearTwice();
            case 4 -> tear(List.of(accept(copiesOfAHeader())));
            case 5 -> restart();
            case 6 -> purge();
            case 7 -> maintainUnderFault();
            case 8 -> scrub();
            case 9 -> fillDisk();
            case 10 -> trimAll();
            case 11, 12 -> readBack();
            default -> commit();
        }
    }

    private void commit() {
        faults.commit(writes.group(store.reported()));
    }

    private BatchAccepted accept(Bytes batch) {
        return new BatchAccepted(store.reported().highest() + 1, writes.ballot(), batch);
    }

    private void restart() {
        AcceptorRecovery started = faults.start();
        checks.that(started.stored() != null && started.stored().atStart().cost(1) >= BLOCK_BYTES, "A7",
                "the padding of a commit does not count towards the acceptor's limit");
    }

    private void breakOff(List<Write> group) {
        boolean isCrash = random.nextBoolean();
        if (faults.breakOff(group, isCrash).size() < group.size() && !isCrash) {
            checks.that(fails(() -> store.table().copy(List.of())), "S2", "a store commits after a failed commit");
        }
        restart();
    }

    /** The second commit differs from the first only in its first sector, and may supply what the first one lacks. */
    private void tearTwice() throws IOException {
        BatchAccepted first = accept(writes.batch(1));
        Write second = new BatchAccepted(first.instance() + 1, first.ballot(), writes.batch(600));
        for (int tries = 0; tries < 4 && store.reported().highest() < first.instance(); tries++) {
            Bytes batch = Bytes.wrap(new byte[] {(byte) tries});
            tear(List.of(new BatchAccepted(first.instance(), first.ballot(), batch), second));
        }
    }

    private void tear(List<Write> group) throws IOException {
        disk.fail(Operation.SYNC, 0, random);
        var _ = fails(() -> store.commit(group));
        disk.cutPower(store.directory(), random);
        var _ = store.start();
    }

    /** A user may store a copy of the store's own files. */
    private Bytes copiesOfAHeader() throws IOException {
        byte[] segment = CheckedAcceptorStore.read(random.oneOf(segments()));
        byte[] batch = new byte[3 * BLOCK_BYTES];
        int shift = random.between(0, 31);
        for (int at = 0; at < batch.length; at++) {
            batch[at] = segment[(at + shift) % 32];
        }
        return Bytes.wrap(batch);
    }

    private List<Path> segments() throws IOException {
        return store.files().stream().filter(file -> file.toString().endsWith(".wal")).toList();
    }

    private void purge() throws IOException, InterruptedException {
        int made = writes.batches();
        Set<Integer> live = store.reported().accepted().stream().map(accept -> MarkedBatches.idOf(accept.value()))
                .collect(Collectors.toSet());
        if (random.chance(0.3)) {
            disk.failAfter(random.between(0, 40));
            var _ = fails(() -> store.purge(() -> {}));
            disk.heal();
            restart();
        }
        int[] commitsLeft = {random.pick(0, 3)};
        store.purge(() -> {
            if (commitsLeft[0]-- > 0) {
                commit();
            }
        });
        if (random.nextBoolean()) {
            restart();
        }
        for (int id : MarkedBatches.below(store.directory())) {
            checks.that(id > made || live.contains(id), "A6", "bytes of a dead batch are left after a purge");
        }
    }

    /** Commits go on after a failed maintenance. */
    private void maintainUnderFault() {
        if (random.nextBoolean()) {
            disk.fail(random.pick(Operation.WRITE, Operation.SYNC), random.between(0, 3), random);
        } else {
            disk.failAfter(random.between(0, 8));
        }
        var _ = fails(store.table()::maintain);
        disk.heal();
    }

    /** The first bytes of a segment belong to no batch, so a scrub repairs them. */
    private void scrub() throws IOException, InterruptedException {
        checks.that(store.table().scrub(() -> {}).isEmpty(), "A4", "a scrub finds damage in a sound store");
        disk.flip(random.oneOf(store.files()), random.between(0, 99), random.between(0, 7));
        var _ = store.table().scrub(() -> {});
        restart();
    }

    /** The store says that it is full while it still takes a small commit. */
    private void fillDisk() throws IOException {
        store.table().maintain();
        disk.setFreeBytes(0);
        for (int commits = 0; commits < 10 && !store.table().isFull(); commits++) {
            checks.that(!fails(() -> store.commit(List.of(accept(writes.batch(3_000))))), "A7",
                    "a commit fails for lack of room, and the store had not said that it is full");
            disk.setFreeBytes(0);
            var _ = fails(store.table()::maintain);
        }
        disk.setFreeBytes(SimulatedFileSystem.UNLIMITED_BYTES);
        store.table().maintain();
        checks.that(!store.table().isFull(), "A7", "a store stays full though there is room");
    }

    private void trimAll() throws IOException {
        faults.commit(List.of(new AcceptorWrite.TrimAdvanced(store.reported().highest() + 1)));
        for (int calls = 0; store.table().isMaintenanceDue(); calls++) {
            checks.that(calls < 3, "A7", "the maintenance of a store does not end");
            store.table().maintain();
        }
        checks.that(segments().size() <= 8 && StoreFiles.bytesBelow(store.directory()) <= TRIMMED_BYTES_MAX, "A3",
                "a trim leaves %d segments", segments().size());
    }

    private void readBack() throws IOException {
        AcceptorRecovery state = store.reported();
        long first = random.between(Math.max(1, state.trimPoint() - 2), state.highest() + 1);
        int bytesMax = random.pick(1, BLOCK_BYTES, 20_000);
        List<AcceptedEntry> expected = new ArrayList<>();
        long bytes = 0;
        for (AcceptedEntry accept : state.accepted()) {
            if (accept.instance() >= first && bytes < bytesMax) {
                expected.add(accept);
                bytes += Math.ceilDiv(36 + accept.value().length(), BLOCK_BYTES) * (long) BLOCK_BYTES;
            }
        }
        checks.that(store.table().read(first, bytesMax).equals(expected), "A3", "a store reads other batches back");
    }

    @FunctionalInterface
    private interface Attempt {
        void run() throws IOException, InterruptedException;
    }

    private static boolean fails(Attempt attempt) {
        try {
            attempt.run();
            return false;
        } catch (IOException e) {
            return true;
        } catch (InterruptedException e) {
            throw new AssertionError("nobody interrupts", e);
        }
    }
}
