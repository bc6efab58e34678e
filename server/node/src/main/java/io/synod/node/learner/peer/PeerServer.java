package io.synod.node.learner.peer;

import io.synod.checkpoint.Checkpoint;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.state.BufferedValues;
import io.synod.node.learner.checkpoint.CheckpointDeletion;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.log.StreamOrigins;
import io.synod.node.learner.record.LogPart;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.storage.ErasureLines;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.policy.catchup.PeerOffers;
import io.synod.node.policy.erasure.ErasureSpan;
import io.synod.node.policy.exchange.CheckpointExchange.Offer;
import io.synod.node.policy.retention.ObjectBase;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.response.ProblemType;
import io.synod.retention.Holding;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves the other learners. {@code GET /peer/holding} gives a {@link HeldLog}, and
 * {@code GET /peer/records?first=&last=&bytes=} a range of the log as a {@link LogPart}. {@code GET /peer/snapshot}
 * gives the log's state at one of the instances that {@code GET /peer/snapshots} lists, and can resume where it broke
 * off. {@code GET /peer/checkpoints} lists the checkpoints from which applications restart, one line of instance,
 * URL-encoded name and time each. {@code GET /peer/checkpoint?instance=&name=} gives an application's bytes.
 * {@code GET /peer/stored} says how much of the log is on the disk. {@code GET /peer/erasures?after=&through=} gives a
 * part of the record of erasures. {@code GET /peer/tail?name=&after=} gives a {@link PeerTail}.
 *
 * <p>Each response names the log and the membership ({@link PeerMembership}). If the cluster has a key, bodies are
 * sealed ({@link PeerSeals}). A refused call throws {@link ProblemException} before it begins its response.
 * Thread-safe.
 */
public final class PeerServer {

    static final String LOG_ID = "Synod-Log";
    static final String INSTANCE = "Synod-Instance";
    static final String CHECKSUM = "Synod-Checksum";
    static final String LENGTH = "Synod-Length";
    static final String DELETED = "deleted";

    private static final long BYTES_MAX = 64L << 20;
    private static final int TRANSFERS_MAX = 4;
    private static final int ERASURES_MAX = 10_000;
    private static final int BUFFER_BYTES = 1 << 16;

    private final DeliveredLog log;
    private final LearnerStore store;
    private final Checkpoints checkpoints;
    private final PeerSeals seals;
    private final PeerMembership membership;
    private final long givenUpThrough;
    private final Semaphore transfers = new Semaphore(TRANSFERS_MAX);

    /** @param givenUpThrough the instance up to which an operator has given this learner's holes up */
    public PeerServer(DeliveredLog log, LearnerStore store, Checkpoints checkpoints, PeerSeals seals,
            PeerMembership membership, long givenUpThrough) {
        this.givenUpThrough = givenUpThrough;
        this.seals = seals;
        this.membership = membership;
        this.log = log;
        this.store = store;
        this.checkpoints = checkpoints;
    }

    /**
     * Writes the decided batches from an instance on as {@link LogFrames}, up to the log's end or a size limit. Only
     * learners of version 0.7.0 ask for them, while their cluster is upgraded.
     */
    public void log(long from, PeerExchange exchange) throws IOException {
        transfer(() -> {
            Delivered delivered = first(from);
            answer(exchange, body -> {
                OutputStream out = new BufferedOutputStream(body, BUFFER_BYTES);
                write(from, delivered, out);
                out.flush();
            });
        });
    }

    private void write(long from, @Nullable Delivered first, OutputStream out) throws IOException {
        Delivered delivered = first;
        long written = 0;
        long instance = from;
        try {
            while (delivered != null && written < BYTES_MAX) {
                LogFrames.write(instance, delivered.batch(), out);
                written += LogFrames.HEADER_BYTES + delivered.batch().length();
                instance++;
                delivered = log.get(instance);
            }
        } catch (PositionGoneException | RecordDamagedException e) {
            // The instance was dropped during the transfer or cannot be read. The next request gets the error.
        }
    }

    private @Nullable Delivered first(long from) {
        if (from < 1) {
            throw ProblemException.badRequest("from is " + from + "; must be an instance from 1");
        }
        try {
            return log.get(from);
        } catch (PositionGoneException e) {
            throw ProblemException.gone(e.getMessage() + "; take a snapshot");
        } catch (RecordDamagedException e) {
            throw ProblemException.unavailable(ProblemType.DAMAGED,
                    "instance " + e.instance() + " is damaged here; take it from another learner");
        }
    }

    /**
     * Writes a snapshot.
     *
     * @param offset how many bytes to skip, since the peer already has them
     */
    public void snapshot(long instance, int offset, PeerExchange exchange) throws IOException {
        transfer(() -> {
            LearnerSnapshot snapshot = find(instance);
            if (snapshot == null) {
                throw ProblemException.notFound(ProblemType.NO_SNAPSHOT, "there is no such snapshot here");
            }
            Bytes state = snapshot.state();
            if (offset < 0 || offset > state.length()) {
                throw ProblemException.badRequest("offset is " + offset + " of " + state.length());
            }
            exchange.setHeader(INSTANCE, Long.toString(snapshot.instance()));
            exchange.setHeader(LENGTH, Integer.toString(state.length()));
            exchange.setHeader(CHECKSUM, Long.toHexString(state.checksum()));
            answer(exchange, out -> out.write(state.slice(offset, state.length() - offset).toByteArray()));
        });
    }

    /** Lists the instances of the {@linkplain PeerOffers#snapshots snapshots} at which another learner may begin. */
    public void snapshots(PeerExchange exchange) throws IOException {
        List<Long> stored = store.snapshots();
        List<Long> offered = new ArrayList<>();
        for (long instance : beginnings().snapshots(stored)) {
            if (stored.contains(instance) || isWhole(find(instance))) {
                offered.add(instance);
            }
        }
        if (offered.isEmpty()) {
            // Without a later snapshot, a learner that is behind the retained log could not catch up at all.
            offered.addAll(new PeerOffers(log.first(), store.damage(), List.of()).snapshots(stored));
        }
        list(offered.stream().map(String::valueOf), exchange);
    }

    /** The state of a checkpoint may lack the bytes of values that are delivered later (rule E3). */
    private static boolean isWhole(@Nullable LearnerSnapshot ofCheckpoint) {
        return ofCheckpoint != null && !ofCheckpoint.isBare() && !BufferedValues.areErasedIn(ofCheckpoint);
    }

    /** Lists the {@linkplain PeerOffers#checkpoints checkpoints} that another learner may take, and the deletions. */
    public void checkpoints(PeerExchange exchange) throws IOException {
        List<CheckpointDeletion> deletions = checkpoints.deletions();
        list(Stream.concat(
                offers(any -> true).checkpoints(givenUpThrough).stream()
                        .map(one -> line(one.instance(), one.name()) + " " + one.timeMillis()),
                deletions.stream()
                        .map(one -> line(one.instance(), one.name()) + " " + one.timeMillis() + " " + DELETED + " "
                                + one.firstCopy())),
                exchange);
    }

    private static String line(long instance, String name) {
        return instance + " " + URLEncoder.encode(name, StandardCharsets.UTF_8);
    }

    /**
     * Writes the instance up to which the log is whole on the disk; nothing if this learner has no disk. Many erasures
     * may ask at once, so the response does not count as a transfer.
     */
    public void stored(Holding own, PeerExchange exchange) throws IOException {
        writeLines(own.hasDisk() ? Stream.of(Long.toString(own.wholeThrough())) : Stream.empty(), exchange);
    }

    /** Writes what this learner holds of the log. */
    public void holding(HeldLog held, PeerExchange exchange) throws IOException {
        writeLines(held.toLines().stream(), exchange);
    }

    /** Writes the first spans of a record of erasures that cover any instance after one and up to another. */
    public void erasures(KeptErasures record, long after, long through, PeerExchange exchange) throws IOException {
        requireTrusted();
        List<ErasureSpan> spans;
        try {
            spans = record.spans(after, through, ERASURES_MAX);
        } catch (IOException e) {
            throw ProblemException.unavailable("its erasures cannot be read: " + e);
        }
        writeLines(spans.stream().map(ErasureLines::of), exchange);
    }

    /** Writes the messages of consumers' failures. */
    public void failures(List<FailureMessage> messages, PeerExchange exchange) throws IOException {
        writeLines(messages.stream().map(FailureMessage::toLine), exchange);
    }

    /** Writes the origins of streams; nothing if they do not cover the instances from one through another. */
    public void origins(long first, long last, PeerExchange exchange) throws IOException {
        writeChecked(() -> log.origins().offer(new StreamOrigins.Gap(first, last)), exchange);
    }

    /** Writes the end of a range as a {@link LogPart}, for a learner that lacks it. */
    public void records(long first, long last, long bytesMax, PeerExchange exchange) throws IOException {
        if (first < 1 || last < first) {
            throw ProblemException.badRequest("first and last must be instances from 1, in ascending order");
        }
        writeChecked(() -> log.part(new InstanceRanges.Range(first, last), bytesMax).toBytes(), exchange);
    }

    /** Writes an object's values after its checkpoint as a {@link PeerTail}; nothing if the log ends there. */
    public void tail(String name, long after, PeerExchange exchange) throws IOException {
        writeChecked(() -> {
            Delivered first = first(after + 1);
            return first == null ? new byte[0] : PeerTail.gather(new ObjectBase(name, after), first, log).toBytes();
        }, exchange);
    }

    private void writeChecked(Supplier<byte[]> made, PeerExchange exchange) throws IOException {
        transfer(() -> {
            byte[] body = made.get();
            exchange.setHeader(CHECKSUM, Long.toHexString(Bytes.wrap(body).checksum()));
            writeBytes(body, exchange);
        });
    }

    private void list(Stream<String> listed, PeerExchange exchange) throws IOException {
        transfer(() -> writeLines(listed, exchange));
    }

    private void writeLines(Stream<String> listed, PeerExchange exchange) throws IOException {
        requireTrusted();
        writeBytes(listed.map(line -> line + "\n").collect(Collectors.joining()).getBytes(StandardCharsets.US_ASCII),
                exchange);
    }

    private void writeBytes(byte[] body, PeerExchange exchange) throws IOException {
        exchange.setHeader(LENGTH, Integer.toString(body.length));
        answer(exchange, out -> out.write(body));
    }

    /** A learner may begin after a bare checkpoint, since it then fetches the object's values in between. */
    private PeerOffers beginnings() {
        return offers(checkpoints::hasState);
    }

    private PeerOffers offers(Predicate<Checkpoint> counts) {
        List<Checkpoint> newest = checkpoints.newestOfEach();
        return new PeerOffers(log.first(), store.damage(),
                newest.stream().filter(counts).map(one -> new Offer(one.instance(), one.name(),
                        ObjectLayout.isCheckpointOfObject(one.name()) ? 0 : one.timeMillis())).toList());
    }

    /** Writes the application's bytes of a checkpoint. */
    public void checkpoint(long instance, String name, PeerExchange exchange) throws IOException {
        transfer(() -> {
            Checkpoint checkpoint = checkpoints.at(name, instance);
            if (checkpoint == null) {
                throw ProblemException.notFound(ProblemType.NO_CHECKPOINT,
                        "there is no checkpoint at instance " + instance + " here");
            }
            exchange.setHeader(LENGTH, Long.toString(checkpoint.bytes()));
            answer(exchange, out -> checkpoints.writeTo(checkpoint, out));
        });
    }

    private @Nullable LearnerSnapshot find(long instance) throws IOException {
        Checkpoint checkpoint = checkpoints.atOrBelow(instance);
        if (checkpoint != null && checkpoint.instance() == instance && !store.snapshots().contains(instance)) {
            return checkpoints.state(checkpoint);
        }
        if (!store.snapshots().contains(instance)
                && checkpoints.all().stream().anyMatch(one -> one.instance() == instance && checkpoints.isBare(one))) {
            // After a recovery, a cluster may have bare checkpoints at a level at which learners ask for their states.
            return LearnerSnapshot.bare(instance, log.logId());
        }
        try {
            LearnerSnapshot snapshot = store.snapshotAtOrBelow(instance);
            return snapshot != null && snapshot.instance() == instance ? snapshot : null;
        } catch (RecordDamagedException e) {
            throw ProblemException.unavailable(ProblemType.DAMAGED,
                    "the snapshot at instance " + e.instance() + " is damaged here; take another snapshot");
        }
    }

    private void answer(PeerExchange exchange, PeerSeals.Body body) throws IOException {
        exchange.setHeader(LOG_ID, Long.toHexString(log.logId().value()));
        membership.say(exchange);
        seals.answer(exchange, body);
    }

    private interface Transfer {
        void run() throws IOException;
    }

    private void transfer(Transfer transfer) throws IOException {
        requireTrusted();
        if (!transfers.tryAcquire()) {
            throw ProblemException
                    .overloaded("too many learners are taking the log from this learner at the same time");
        }
        try {
            transfer.run();
        } finally {
            transfers.release();
        }
    }

    private void requireTrusted() {
        if (log.availability().isSuspect()) {
            throw ProblemException.unavailable(ProblemType.DOUBTED,
                    "this learner stopped since its log may be wrong: " + log.availability().stopped());
        }
    }
}
