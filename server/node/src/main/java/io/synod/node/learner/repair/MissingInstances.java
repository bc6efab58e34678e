package io.synod.node.learner.repair;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.peer.CatchUpClient;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.learner.storage.CopyReader;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.node.learner.storage.StoreRepair;
import io.synod.node.policy.erasure.ErasureRecord;
import io.synod.node.policy.repair.FetchStep;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.entry.LogEntry;
import io.synod.retention.Holding;
import io.synod.runtime.loop.Loop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Fills the holes and the beginning of a learner's stored log: from its memory, from its remnants, from the
 * other learners, and from the copies that an operator names. Thread-safe.
 */
public final class MissingInstances implements Need {

    /**
     * What has come of filling from a copy.
     *
     * @param offered what the copy has of this log, as far as it was read
     * @param gained the instances of the copy that the learner has now, and lacked before
     * @param hasMore whether the time was over while the copy still had something for the learner
     */
    public record Repaired(InstanceRanges offered, InstanceRanges gained, boolean hasMore) {}

    private static final String RETURNED = "files that have come back";

    private final StoreCopies copies;
    private final StoreRepair store;
    private final Loop loop;
    private final DeliveredLog log;
    private final PeerHoldings holdings;
    private final PeerCalls calls;
    private final CatchUpClient catchUp;
    private final CopyReader.Opener opener;
    private final RangeFetcher fetcher;
    private final BooleanSupplier hasCaughtUp;
    private final Map<CopyReader, CopySource> remnantSources = new ConcurrentHashMap<>();
    private volatile long remnantsOpened;

    /**
     * Opens the remnants.
     *
     * @param hasCaughtUp says whether the learner has caught up since its start, and so knows its limits
     */
    public MissingInstances(StoreRepair store, StoreCopies copies, RangeFetcher fetcher, DeliveredLog log, Loop loop,
            PeerHoldings holdings, PeerCalls calls, CatchUpClient catchUp, CopyReader.Opener opener,
            BooleanSupplier hasCaughtUp) throws IOException {
        this.hasCaughtUp = hasCaughtUp;
        this.copies = copies;
        this.store = store;
        this.loop = loop;
        this.log = log;
        this.holdings = holdings;
        this.calls = calls;
        this.catchUp = catchUp;
        this.opener = opener;
        this.fetcher = fetcher;
        copies.openRemnants(opener);
    }

    @Override
    public Subject subject() {
        return Subject.INSTANCES;
    }

    @Override
    public List<String> sources(PeerAddresses peers) {
        Stream<String> useful = offers().entrySet().stream().filter(offer -> fetcher.next(offer.getValue()) != null)
                .map(Map.Entry::getKey);
        // An operator may put a file back as long as the learner lacks anything.
        boolean looks = store.remnantsMade() != remnantsOpened || !holdings.own().holes().isEmpty()
                || !copies.remnants().isEmpty();
        Stream<String> returned = looks ? Stream.of(RETURNED) : Stream.empty();
        Stream<String> remnants = copies.remnants().stream().map(remnant -> remnant.directory().toString());
        return Stream.concat(Stream.concat(remnants, useful), returned).toList();
    }

    private Map<String, Holding> offers() {
        Map<String, Holding> offers = new LinkedHashMap<>();
        offers.put(OWN, Holding.inMemory(Math.max(log.firstInMemory(), log.first()), log.last()));
        offers.putAll(holdings.answered());
        return offers;
    }

    @Override
    public boolean take(String source) throws IOException, InterruptedException {
        if (source.equals(RETURNED)) {
            openNewRemnants();
            return false;
        }
        for (CopyReader remnant : copies.remnants()) {
            if (remnant.directory().toString().equals(source)) {
                CopySource giving = remnantSources.computeIfAbsent(remnant, any -> new CopySource(remnant, fetcher, log,
                        loop, catchUp, this::erasuresInRemnants, hasCaughtUp));
                return giving.takeFromRemnant() || dropIfSpent(remnant);
            }
        }
        Holding offered = offers().get(source);
        FetchStep step = offered == null ? null : fetcher.next(offered);
        return step != null && fetcher.take(step, source, source.equals(OWN) ? log::part
                : (range, bytesMax) -> calls.at(source).fetch(log.logId(), range, bytesMax), List.of());
    }

    /** Returns those of some instances that the learner is meant to keep. */
    private InstanceRanges wantedOf(InstanceRanges instances) {
        Holding own = holdings.own();
        long unwanted = Math.max(own.wantsEarlier() ? 0 : own.first() - 1,
                Math.min(own.first() - 1, own.lack().givenUpThrough()));
        return instances.above(unwanted);
    }

    /**
     * A remnant goes when the store has all of it that the learner is meant to keep. It may also have the
     * damaged bytes of last copies, within its log or after it. Only an erasure outweighs those within (rule K13).
     */
    private boolean dropIfSpent(CopyReader remnant) throws IOException, InterruptedException {
        Holding held = remnant.holding();
        boolean keepsDamage = !log.erasures().hasAnyFrom(remnant.erasedThrough() + 1);
        if (!hasCaughtUp.getAsBoolean()
                || !fetcher.isVerified(wantedOf(keepsDamage ? held.sound().union(held.holes()) : held.sound()))) {
            return false;
        }
        copies.retire(remnant);
        remnantSources.remove(remnant);
        return true;
    }

    private void openNewRemnants() throws IOException {
        store.sortOutStrays();
        long made = store.remnantsMade();
        copies.openRemnants(opener);
        remnantsOpened = made;
    }

    /**
     * Takes what the learner lacks from a backup or a set-aside store, on the caller's thread.
     *
     * @param time after this time no further part is begun; another call goes on
     * @throws IOException if the directory has no store of this log, or could bring back erased values
     */
    public Repaired repairFrom(Path directory, Duration time) throws IOException, InterruptedException {
        InstanceRanges before = had();
        long endNanos = calls.scheduler().nanoTime() + time.toNanos();
        try (CopyReader copy = opener.open(directory)) {
            CopySource source = new CopySource(copy, fetcher, log, loop, catchUp, this::erasuresElsewhere, hasCaughtUp);
            boolean hasMore;
            do {
                hasMore = source.take();
            } while (hasMore && calls.scheduler().nanoTime() - endNanos < 0);
            InstanceRanges offered = copy.holding().sound();
            return new Repaired(offered, had().minus(before).intersection(offered), hasMore);
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private InstanceRanges had() {
        return InstanceRanges.of(log.first(), log.last()).minus(holdings.own().holes());
    }

    private List<LogEntry.Erasure> erasuresInRemnants(long after) {
        return copies.remnants().stream()
                .flatMap(one -> CopySource.erasuresAfter(one, Math.max(after, log.last())).stream()).toList();
    }

    private List<LogEntry.Erasure> erasuresElsewhere(long after) throws IOException {
        List<LogEntry.Erasure> erasures = new ArrayList<>(erasuresInRemnants(after));
        for (URI peer : calls.addresses().get().members()) {
            try {
                calls.at(peer).forEachErasure(log.logId(), new ErasureRecord.Gap(after, Long.MAX_VALUE),
                        span -> erasures.addAll(span.erasures()));
            } catch (IOException e) {
                throw new IOException(peer + " must say what was erased since the copy was made: " + e, e);
            }
        }
        return erasures;
    }

    /** Returns how many instances were put back into the store since the start. */
    public long repairedInstances() {
        return fetcher.repairedInstances();
    }

    /** Returns how many bytes were fetched for that. */
    public long fetchedBytes() {
        return fetcher.fetchedBytes();
    }
}
