package io.synod.node.learner.checkpoint;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.backup.BackupLayout;
import io.synod.checkpoint.Checkpoint;
import io.synod.checkpoint.CheckpointFiles;
import io.synod.checkpoint.CheckpointFiles.FileName;
import io.synod.file.StoreFiles;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.state.BufferedValues;
import io.synod.logging.Logger;
import io.synod.node.learner.checkpoint.CheckpointDrafts.Draft;
import io.synod.node.learner.checkpoint.CheckpointRefusedException.Reason;
import io.synod.node.policy.retention.ObjectTails;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.membership.Continuation;
import io.synod.retention.CheckpointCatalog;
import io.synod.retention.CheckpointCatalog.Entry;
import io.synod.storage.HostErrors;
import io.synod.storage.StoreUnusableException;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the checkpoints that a {@link CheckpointCatalog} accepts. Each checkpoint is one file, which appears whole or
 * not at all ({@link CheckpointFiles}).
 *
 * <p>A checkpoint that is damaged or has vanished is {@linkplain LostCheckpoints lost}, and no longer listed. So the
 * learner takes it from another learner, and no learner or retention waits for it. A lost list of skipped commands
 * stays listed and keeps failing until it is replaced, because a copy that finds no list would run the commands that
 * the other copies skip.
 *
 * <p>Thread-safe.
 */
public final class CheckpointStore implements Checkpoints {

    /** The name of the checkpoints' directory in a learner's data directory. */
    public static final String DIRECTORY = BackupLayout.CHECKPOINTS;

    private static final Logger logger = Logger.of(CheckpointStore.class);

    /** The names of drafts, of the snapshots that an embedded member spools here, and of files that are replaced. */
    private static final Pattern UNFINISHED =
            Pattern.compile("forming-.*|snapshot-.*\\.tmp|.*" + Pattern.quote(CheckpointFiles.SUFFIX + ".new"));

    private final AtomicLong damagedFiles = new AtomicLong();
    private final Path directory;
    private final LostCheckpoints lost;
    /** The lists of skipped commands that are listed, and cannot be read. */
    private final Set<Checkpoint> lostLists = ConcurrentHashMap.newKeySet();
    private final Supplier<LogId> logId;
    private final LongSupplier delivered;
    private final IntSupplier level;
    private final CheckpointDrafts drafts;
    private final LongSupplier presentMillis;
    private volatile CheckpointCatalog<Checkpoint> catalog;
    private volatile CheckpointNotes notes;

    /** The checkpoints whose files have the log's state. */
    private final Set<Checkpoint> withState = ConcurrentHashMap.newKeySet();

    /** The checkpoints whose states are known to have no bytes of a stream's value. */
    private final Set<Checkpoint> withoutValues = ConcurrentHashMap.newKeySet();

    /**
     * Opens a directory, creating it if it is missing, and deletes the files that an earlier process did not finish.
     * Files of others stay.
     *
     * @param kept how many checkpoints of each name are kept
     * @param logId supplies the id of this learner's log; {@link LogId#UNKNOWN} while the learner knows none
     * @param delivered how far that log reaches, since fetched checkpoints may be ahead of it
     * @param level the cluster's protocol level. Once it has erasures, the values of streams that wait for their turn
     *     are erased in the state of each new checkpoint (rule E3). A checkpoint needs only their places
     * @param room how many bytes may still be written to the disk
     * @param presentMillis the time in milliseconds since 1970, on which the learners should agree (rule C4)
     * @param continuation the parts of former logs that this log takes over, within which checkpoints stay valid; null
     *     if there are none
     * @throws StoreUnusableException if the directory cannot be used
     */
    public CheckpointStore(Path directory, int kept, Supplier<LogId> logId, LongSupplier delivered, IntSupplier level,
            LongSupplier room, LongSupplier presentMillis, @Nullable Continuation continuation) {
        this.directory = directory;
        this.logId = logId;
        this.delivered = delivered;
        this.level = level;
        this.drafts = new CheckpointDrafts(directory, room);
        this.presentMillis = presentMillis;
        List<Entry<Checkpoint>> found = new ArrayList<>();
        try {
            StoreFiles.createDirectories(directory);
            lost = new LostCheckpoints(directory);
            for (Path file : StoreFiles.list(directory)) {
                String name = String.valueOf(file.getFileName());
                FileName named = CheckpointFiles.parseFileName(name);
                if (named != null) {
                    load(file, named, found);
                } else if (UNFINISHED.matcher(name).matches()) {
                    Files.deleteIfExists(file);
                }
            }
            catalog = new CheckpointCatalog<>(kept, continuation, found);
            notes = CheckpointNotes.read(directory);
            dropDeleted();
        } catch (IOException e) {
            throw new StoreUnusableException("the checkpoints in " + directory + " cannot be used: "
                    + HostErrors.explain(directory, e), e);
        }
    }

    private void load(Path file, FileName named, List<Entry<Checkpoint>> found) throws IOException {
        try {
            CheckpointFiles.Head head = CheckpointFiles.head(file);
            found.add(head.entry());
            noteState(head.entry().contents(), head.state());
        } catch (IOException e) {
            if (HostErrors.isOfTheHost(e)) {
                throw e;
            }
            damagedFiles.incrementAndGet();
            lost.add(file, named, e);
            if (named.name().startsWith(ObjectLayout.SKIPS)) {
                // With a length of 0, a download that fails would look like an empty list.
                Checkpoint list = new Checkpoint(named.name(), named.instance(), LogId.UNKNOWN, 0, 1);
                lostLists.add(list);
                found.add(new Entry<>(list.name(), list.instance(), list.logId(), 0, list));
            }
        }
    }

    @Override
    public CheckpointStore requireStore() {
        return this;
    }

    /**
     * Returns whether new checkpoints of a name hold the log's state (rule O7). That state may have a million times the
     * size of an object, but the lower protocol levels need it in every checkpoint.
     */
    public boolean needsState(String name) {
        return level.getAsInt() < Levels.BARE_CHECKPOINTS || !ObjectLayout.isCheckpointOfObject(name);
    }

    @Override
    public boolean hasState(Checkpoint checkpoint) {
        return needsState(checkpoint.name()) && withState.contains(checkpoint) && !lostLists.contains(checkpoint);
    }

    @Override
    public boolean isBare(Checkpoint checkpoint) {
        return !withState.contains(checkpoint) && !lostLists.contains(checkpoint);
    }

    private void noteState(Checkpoint checkpoint, LearnerSnapshot state) {
        if (state.isBare()) {
            withState.remove(checkpoint);
        } else {
            withState.add(checkpoint);
        }
    }

    /** Returns a state without what a checkpoint of a name need not keep; null if it keeps all of that state. */
    private @Nullable LearnerSnapshot reduce(String name, LearnerSnapshot state) {
        if (state.isBare()) {
            return null;
        }
        return needsState(name) ? BufferedValues.erase(state, any -> true)
                : LearnerSnapshot.bare(state.instance(), state.logId());
    }

    @Override
    public void eraseBuffered() throws IOException {
        List<Checkpoint> stored = stored().toList();
        withoutValues.retainAll(Set.copyOf(stored));
        for (Checkpoint checkpoint : stored) {
            try {
                if (!withoutValues.contains(checkpoint)) {
                    reduceStored(checkpoint);
                    withoutValues.add(checkpoint);
                }
            } catch (NoSuchFileException | CheckpointFiles.DamagedException e) {
                logger.debug("The checkpoint {} was deleted, replaced or lost during an erasure", checkpoint);
            }
        }
        synchronized (this) {
            lost.erase();
            // Drafts, and outdated or lost checkpoints, go without a sync, and must not come back with erased values.
            syncDeletions();
        }
    }

    private void reduceStored(Checkpoint checkpoint) throws IOException {
        LearnerSnapshot reduced = reduce(checkpoint.name(), state(checkpoint));
        if (reduced == null) {
            return;
        }
        try (Draft draft = drafts.begin(reduced.length() + checkpoint.bytes())) {
            // The application's bytes stay the same, so the checkpoint keeps its time and with it its entity tag.
            var unused = CheckpointFiles.write(draft.file(), reduced, checkpoint.timeMillis(), out -> {
                writeTo(checkpoint, out);
                return checkpoint.bytes();
            });
            synchronized (this) {
                CheckpointDrafts.requireNoInterrupt();
                if (isInUse(checkpoint)) {
                    StoreFiles.move(draft.file(), file(checkpoint.name(), checkpoint.instance()));
                    noteState(checkpoint, reduced);
                }
            }
        }
    }

    private boolean isInUse(Checkpoint checkpoint) {
        return stored().anyMatch(checkpoint::equals) && !lostLists.contains(checkpoint);
    }

    private Path file(String name, long instance) {
        return directory.resolve(CheckpointFiles.fileName(name, instance));
    }

    /**
     * Stores a checkpoint, replacing any checkpoint of the same name and instance. On return the checkpoint is durable,
     * and the oldest checkpoints of its name are deleted if there are too many.
     *
     * @param name a name that {@link Checkpoint#isName} allows; empty for none
     * @throws CheckpointRefusedException if the checkpoint would be deleted first, or there is no room for it
     * @throws IOException if the checkpoint cannot be read or written
     */
    public Checkpoint put(String name, LearnerSnapshot state, InputStream application) throws IOException {
        return put(name, state, application, false, 0);
    }

    /**
     * Stores another learner's checkpoint, otherwise as {@link #put}. The copy of an application's checkpoint keeps the
     * time of its original, and goes when a later checkpoint of its name comes (rule O6).
     *
     * @param timeMillis when the original was stored; 0 if that is not known
     */
    public void putCopy(String name, LearnerSnapshot state, long timeMillis, InputStream application)
            throws IOException {
        var unused = put(name, state, application, !ObjectLayout.isCheckpointOfObject(name), timeMillis);
    }

    private Checkpoint put(String name, LearnerSnapshot state, InputStream application, boolean isCopy,
            long timeMillis) throws IOException {
        CheckpointDrafts.requireNoInterrupt();
        requireKept(name, state.instance());
        PushbackInputStream in = new PushbackInputStream(application, ObjectLayout.START_BYTES);
        byte[] start = in.readNBytes(ObjectLayout.START_BYTES);
        in.unread(start);
        LearnerSnapshot reduced = level.getAsInt() >= Levels.BOUND ? reduce(name, state) : null;
        LearnerSnapshot kept = reduced == null ? state : reduced;
        long time = isCopy && timeMillis > 0 ? timeMillis
                : Math.max(presentMillis.getAsLong(), notes.lastDeletionMillis(name) + 1);
        try (Draft draft = drafts.begin(kept.length())) {
            Checkpoint stored = write(draft, name, kept, time, in);
            synchronized (this) {
                if (isCopy) {
                    noteCopy(stored, timeMillis);
                }
                noteState(stored, kept);
                place(draft.file(), CheckpointFiles.entry(stored, start));
            }
            return stored;
        }
    }

    /**
     * Stores the next checkpoint of an object. Does nothing if a newer checkpoint has taken the place of the tail's
     * base meanwhile.
     *
     * @param state the log's state at the last instance that the tail includes; may be bare
     * @throws IOException if the base is damaged, or the new checkpoint cannot be written
     */
    public void append(ObjectTails.Tail tail, LearnerSnapshot state) throws IOException {
        Checkpoint base = newest(tail.base().name());
        if (base == null || base.instance() != tail.base().instance()) {
            return;
        }
        if (tail.keepsBase()) {
            extend(base, state, tail.bytes().toByteArray());
        } else {
            put(base.name(), state, new ByteArrayInputStream(tail.bytes().toByteArray()));
        }
    }

    private void extend(Checkpoint earlier, LearnerSnapshot state, byte[] more) throws IOException {
        try (Draft copy = drafts.begin(2 * earlier.bytes() + more.length)) {
            try (OutputStream out =
                    new BufferedOutputStream(Files.newOutputStream(copy.file()), CheckpointDrafts.BUFFER_BYTES)) {
                writeTo(earlier, out);
                out.write(more);
            }
            try (InputStream in = Files.newInputStream(copy.file())) {
                put(earlier.name(), state, in);
            }
        }
    }

    /**
     * Checks that a new checkpoint would be kept.
     *
     * @throws CheckpointRefusedException if there are already as many newer checkpoints of the name as are kept, or if
     *     the name's object was deleted later
     */
    public void requireKept(String name, long instance) throws CheckpointRefusedException {
        String refusal = catalog.refusal(logId.get(), name, instance);
        if (refusal != null) {
            throw new CheckpointRefusedException(Reason.OUTDATED, refusal);
        }
    }

    private Checkpoint write(Draft draft, String name, LearnerSnapshot state, long timeMillis, InputStream application)
            throws IOException {
        // Checkpoints of one name and instance are told apart by their time, so a replacement gets a later time.
        Entry<Checkpoint> replaced = catalog.replacedBy(name, state.instance());
        long time = Math.max(timeMillis, replaced == null ? 0 : replaced.contents().timeMillis() + 1);
        long bytes = drafts.write(draft, state, time, application);
        return new Checkpoint(name, state.instance(), state.logId(), time, bytes);
    }

    @GuardedBy("this")
    private void place(Path file, Entry<Checkpoint> stored) throws IOException {
        // Newer checkpoints may have been stored while this one was written.
        requireKept(stored.name(), stored.instance());
        StoreFiles.move(file, file(stored.name(), stored.instance()));
        drop(other -> other.name().equals(stored.name()) && other.instance() < stored.instance()
                && notes.isCopy(other));
        CheckpointCatalog.Added<Checkpoint> added = catalog.add(stored, delivered.getAsLong());
        catalog = added.catalog();
        for (Entry<Checkpoint> gone : added.dropped()) {
            Files.deleteIfExists(file(gone.name(), gone.instance()));
        }
        Set<Checkpoint> remaining = stored().collect(Collectors.toSet());
        lostLists.retainAll(remaining);
        withState.retainAll(remaining);
        lost.forget(one -> one.name().equals(stored.name()) && one.instance() <= stored.instance());
        // An outdated checkpoint that a power cut brings back does no harm, unless its object was deleted (rule O2).
        if (added.dropped().stream().anyMatch(gone -> gone.instance() < stored.deletedBefore())) {
            syncDeletions();
        }
    }

    /** The directory is made again if it has vanished with its checkpoints. */
    private void syncDeletions() throws IOException {
        StoreFiles.syncDirectory(StoreFiles.createDirectories(directory));
    }

    /** A deletion or an upload may have come while the copy was on its way. */
    @GuardedBy("this")
    private void noteCopy(Checkpoint copy, long originalMillis) throws IOException {
        Checkpoint present = at(copy.name(), copy.instance());
        if (isDeleted(copy.name(), copy.instance(), originalMillis) || (present != null && !notes.isCopy(present))) {
            throw new CheckpointRefusedException(Reason.OUTDATED, "it was deleted or replaced here meanwhile");
        }
        notes = notes.withCopy(copy, stored().toList());
    }

    /** Deletes an application's checkpoint here and, through the notes that learners exchange, everywhere (rule O6). */
    public synchronized void delete(String name, long instance) throws IOException {
        long latest = stored().filter(one -> one.name().equals(name)).mapToLong(Checkpoint::timeMillis).max().orElse(0);
        Checkpoint deleted = at(name, instance);
        long firstCopy = deleted == null || notes.isCopy(deleted) ? instance
                : 1 + of(name).mapToLong(Checkpoint::instance).filter(kept -> kept < instance).max().orElse(0);
        long time = Math.max(presentMillis.getAsLong(), latest);
        delete(List.of(new CheckpointDeletion(name, instance, firstCopy, time)));
    }

    /** Notes deletions, and deletes the checkpoints that they reach. */
    public synchronized void delete(List<CheckpointDeletion> deletions) throws IOException {
        List<CheckpointDeletion> added = deletions.stream().filter(one -> !notes.deletions().contains(one)).toList();
        drop(one -> notes.isCopy(one) && added.stream().anyMatch(deletion -> deletion.outdates(one)));
        lost.forget(one -> added.stream().anyMatch(gone -> one.equals(new FileName(gone.name(), gone.instance()))));
        notes = notes.withDeletions(added);
        dropDeleted();
    }

    private void dropDeleted() throws IOException {
        drop(one -> notes.isDeleted(one.name(), one.instance(), one.timeMillis()));
    }

    private void drop(Predicate<Checkpoint> goes) throws IOException {
        for (Checkpoint gone : stored().filter(goes).toList()) {
            Files.deleteIfExists(file(gone.name(), gone.instance()));
            catalog = catalog.without(gone.name(), gone.instance());
            // No later start would drop a copy that a power cut has brought back.
            syncDeletions();
        }
    }

    @Override
    public List<CheckpointDeletion> deletions() {
        return notes.deletions();
    }

    /** Returns whether a deletion reaches a checkpoint that was stored at a time. */
    public boolean isDeleted(String name, long instance, long timeMillis) {
        return notes.isDeleted(name, instance, timeMillis);
    }

    /** Returns whether Synod has made a checkpoint of an application by copying it. */
    public boolean isCopy(Checkpoint checkpoint) {
        return notes.isCopy(checkpoint);
    }

    /** Returns the names under which the store has checkpoints of applications, of any log, in their order. */
    public List<String> namesOfApplications() {
        return stored().map(Checkpoint::name).filter(name -> !ObjectLayout.isCheckpointOfObject(name)).distinct()
                .sorted().toList();
    }

    private Stream<Checkpoint> stored() {
        return catalog.ofAllLogs().stream().map(Entry::contents);
    }

    private Stream<Checkpoint> of(String name) {
        return catalog.all(logId.get(), name).stream().map(Entry::contents);
    }

    @Override
    public List<Checkpoint> all() {
        return catalog.all(logId.get()).stream().map(Entry::contents).toList();
    }

    @Override
    public List<Checkpoint> all(String name) {
        return of(name).toList();
    }

    @Override
    public List<Checkpoint> newestOfEach() {
        return catalog.newestOfEach(logId.get()).stream().map(Entry::contents).toList();
    }

    /**
     * Creates hard links in a directory to the checkpoints that {@linkplain CheckpointCatalog#forBackup belong in a
     * backup}.
     *
     * @param first the first instance of the log in the backup
     */
    public synchronized void linkForBackup(Path target, long first) throws IOException {
        for (Entry<Checkpoint> linked : catalog.forBackup(logId.get(), first)) {
            Path file = file(linked.name(), linked.instance());
            StoreFiles.linkOrCopy(file, target.resolve(file.getFileName()));
        }
    }

    @Override
    public @Nullable Checkpoint at(String name, long instance) {
        return of(name).filter(checkpoint -> checkpoint.instance() == instance).findFirst().orElse(null);
    }

    @Override
    public void writeTo(Checkpoint checkpoint, OutputStream target) throws IOException {
        try {
            CheckpointFiles.writeTo(file(checkpoint.name(), checkpoint.instance()), checkpoint, target);
        } catch (CheckpointFiles.DamagedException | NoSuchFileException e) {
            setAsideIfDamaged(checkpoint);
            throw e;
        }
    }

    @Override
    public LearnerSnapshot state(Checkpoint checkpoint) throws IOException {
        try {
            return CheckpointFiles.head(file(checkpoint.name(), checkpoint.instance())).state();
        } catch (CheckpointFiles.DamagedException | NoSuchFileException e) {
            setAsideIfDamaged(checkpoint);
            throw e;
        }
    }

    /** Returns how many checkpoints were found damaged or missing since the start. */
    public long damagedFiles() {
        return damagedFiles.get();
    }

    /**
     * Reads a whole checkpoint, sets it aside if it is damaged, and returns how many bytes that has read. A state from
     * before an upgrade goes now if it is no longer needed, since an idle object never replaces its checkpoints.
     */
    public long check(Checkpoint checkpoint) throws IOException {
        Path file = file(checkpoint.name(), checkpoint.instance());
        try {
            CheckpointFiles.requireReadable(file);
            long read = Files.size(file);
            if (withState.contains(checkpoint) && !needsState(checkpoint.name())) {
                dropState(checkpoint);
            }
            return read;
        } catch (IOException e) {
            setAsideIfDamaged(checkpoint);
            return checkpoint.bytes();
        }
    }

    private void dropState(Checkpoint checkpoint) {
        try {
            reduceStored(checkpoint);
        } catch (IOException e) {
            logger.info("The checkpoint {} keeps the log's state until the next scrub: {}", checkpoint, e.toString());
        }
    }

    /** The file is read once more under the lock, because it may have been replaced or deleted on purpose. */
    private synchronized void setAsideIfDamaged(Checkpoint checkpoint) throws IOException {
        Path file = file(checkpoint.name(), checkpoint.instance());
        try {
            if (isInUse(checkpoint)) {
                CheckpointFiles.requireReadable(file);
            }
        } catch (IOException e) {
            if (HostErrors.isOfTheHost(e)) {
                throw e;
            }
            damagedFiles.incrementAndGet();
            lost.add(file, new FileName(checkpoint.name(), checkpoint.instance()), e);
            if (checkpoint.name().startsWith(ObjectLayout.SKIPS)) {
                lostLists.add(checkpoint);
            } else {
                catalog = catalog.without(checkpoint.name(), checkpoint.instance());
            }
        }
    }

    /** Returns the names whose newest checkpoint is lost, in their order. */
    public List<String> lostNames() {
        return Stream.concat(newestOfEach().stream().filter(lostLists::contains).map(Checkpoint::name),
                lost.all().filter(one -> !one.name().startsWith(ObjectLayout.SKIPS)
                        && of(one.name()).allMatch(kept -> kept.instance() < one.instance())).map(FileName::name))
                .distinct().sorted().toList();
    }
}
