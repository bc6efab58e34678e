package io.synod.simulation.learner;

import io.synod.checkpoint.CheckpointFiles;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.output.ValueRun;
import io.synod.learner.state.BufferedValues;
import io.synod.learner.state.LogState;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.LearnerServiceSettings;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.protocol.Bytes;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.LabeledValue;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.disk.LearnerDisk;
import io.synod.simulation.disk.RawSegment;
import io.synod.simulation.disk.StoredLog;
import io.synod.simulation.disk.StoredRecord;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.reference.ErasedForms;
import io.synod.simulation.reference.ErasedForms.Copy;
import io.synod.simulation.reference.LogMirror;
import io.synod.simulation.world.Host;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Checks what learners serve, replay and keep against the erasures of the decided log (rules E2 to E5). */
public final class ErasureCheck {

    private static final String SET_ASIDE = "set-aside";

    private final ClusterChecker checker;
    private final LogMirror mirror;
    private final Checks checks;

    public ErasureCheck(ClusterChecker checker, Checks checks) {
        this.checker = checker;
        this.mirror = checker.log();
        this.checks = checks;
    }

    /** The checkers know only the present log. */
    private boolean isInPresentLog(Host host) {
        return !checker.isElsewhere(host.id()) && !checker.isLeftBehind(host.id());
    }

    /** A learner gives values to a reader. */
    void served(Host host, DeliveredLog log, List<Pages.Value> values) {
        if (!mirror.erasures().hasAny() || !isInPresentLog(host)) {
            return;
        }
        long read = 0;
        List<Bytes> expected = List.of();
        for (Pages.Value value : values) {
            if (value.instance() != read) {
                read = value.instance();
                expected = new ArrayList<>();
                for (ValueRun run : checked(host, log, read).runs()) {
                    run.values().forEach(expected::add);
                }
            }
            Bytes stored = expected.get(value.index());
            LabeledValue labeled = LabeledValue.of(stored);
            checks.that(value.bytes().equals(labeled == null ? stored : labeled.whole()), "E2",
                    "%s serves another form of the value at %d:%d than it may", host, read, value.index());
        }
    }

    /** A learner gives the batches from an instance on to a peer. */
    void served(Host host, DeliveredLog log, long first, List<Bytes> batches) {
        for (int at = 0; at < batches.size() && mirror.erasures().hasAny() && isInPresentLog(host); at++) {
            checks.that(batches.get(at).equals(checked(host, log, first + at).batch()), "E2",
                    "%s serves another form of instance %d than it may", host, first + at);
        }
    }

    /** Returns an instance as the log gives it to everybody, which must be without the erased values. */
    private Delivered checked(Host host, DeliveredLog log, long instance) {
        Delivered served = Objects.requireNonNull(log.get(instance));
        mirror.compare(host + " serves", served, log.last());
        return served;
    }

    /**
     * A learner has finished a pass. A replay of its log from its oldest snapshot must deliver what the decided log
     * delivers, and must end with the same hash, sessions, keys and streams (rule E4).
     */
    void replays(Host host, DeliveredLog log, LearnerStore store) {
        LearnerSnapshot oldest = store.snapshots().stream().filter(instance -> instance + 1 >= log.first()).findFirst()
                .map(store::snapshotAtOrBelow).orElse(null);
        if (!isInPresentLog(host) || oldest == null && log.first() > 1) {
            return;
        }
        LogState replayed =
                log.first() == 1 ? LogState.empty() : LogState.of(Objects.requireNonNull(oldest));
        for (long instance = replayed.position() + 1; instance <= log.last(); instance++) {
            Bytes batch = Objects.requireNonNull(log.unmasked(instance)).batch();
            mirror.compare(host + " replays", new Delivered(instance, batch, replayed.apply(instance, batch)), 0);
        }
        LogState decided = LogState.empty();
        for (long instance = 1; instance <= log.last(); instance++) {
            decided.apply(instance, mirror.decided().decided(instance));
        }
        checks.that(withoutWaitingBytes(replayed.snapshot(log.logId()))
                .equals(withoutWaitingBytes(decided.snapshot(log.logId()))), "E4",
                "%s replays its log up to instance %d to another state than the decided log has", host, log.last());
    }

    /** A peer that is ahead may have erased a value that still waits here. */
    private static LearnerSnapshot withoutWaitingBytes(LearnerSnapshot snapshot) {
        return Objects.requireNonNullElse(BufferedValues.erase(snapshot, _ -> true), snapshot);
    }

    /** A learner skips to a peer's state. It may deliver the values that wait there, so it needs their bytes. */
    void begins(Host host, LearnerSnapshot snapshot) {
        for (LogEntry.Values block : LogState.of(snapshot).bufferedValues()) {
            for (Copy copy : ErasedForms.erasedIn(block)) {
                checks.that(!isInPresentLog(host) || copy.streams().stream().anyMatch(mirror.erasures()::hasAnyOf),
                        "E3",
                        "%s begins after instance %d without the bytes of %s, which nobody has erased", host,
                        snapshot.instance(), copy);
            }
        }
    }

    /** Healing stores an instance, which no pass for the erasures that are finished here will visit (rule E12). */
    void filled(Host host, DeliveredLog log, Delivered instance) {
        if (isInPresentLog(host)) {
            mirror.compare(host + " writes back", instance, Math.min(log.last(), log.erasures().first() - 1));
        }
    }

    /** A record reaches a learner's table (rule E8). */
    void written(Host host, StoredRecord record) {
        mirror.erasedBytes().written(host, record.isSnapshot() ? "a snapshot" : "its store",
                Bytes.wrap(record.bytes()));
    }

    /** A learner has written a file (rule E8). */
    void written(Host host, Path file) {
        if (mirror.erasedBytes().forbiddenThrough(host.id()) > 0) {
            mirror.erasedBytes().written(host, "the file " + file.getFileName(),
                    Bytes.wrap(LearnerDisk.read(() -> Files.readAllBytes(file))));
        }
    }

    /** A backup that began after a learner had delivered an instance has nothing of the erasures up to there. */
    void lacksInBackup(Host host, long through, LearnerDisk backup) {
        if (isInPresentLog(host) && mirror.erasures().hasAny()) {
            lacksOn(host, through, backup, " of a backup");
        }
    }

    /** The erasures up to an instance are called complete, so a member's disk has no copy that they forbid (E5). */
    public void lacksOnDisk(Host host, long through, LearnerDisk disk) {
        lacksOn(host, through, disk, "");
    }

    private void lacksOn(Host host, long through, LearnerDisk disk, String of) {
        for (Path file : disk.files()) {
            // What a recovery has set aside is a backup from before, which the operator must delete.
            // A segment that has come back must go by the end of the run, and nothing of it may enter the log.
            if (disk.directory().relativize(file).toString().startsWith(SET_ASIDE)
                    || disk.faults().isStray(file)) {
                continue;
            }
            if (RawSegment.is(file)) {
                lacksIn(host, through, disk.table(), file, of);
                continue;
            }
            if (file.toString().endsWith(CheckpointFiles.SUFFIX)
                    && LearnerDisk.read(() -> Files.size(file)) > 0) {
                lacksIn(host, through, LearnerDisk.read(() -> CheckpointFiles.head(file)).state(), "a checkpoint" + of);
            }
            written(host, file);
        }
    }

    /** A checksum may lie in the middle of a value, so the search looks at each record without its checksums. */
    private void lacksIn(Host host, long through, StoredLog log, Path file, String of) {
        RawSegment raw = RawSegment.of(file);
        for (RawSegment.Entry entry : raw.entries()) {
            StoredRecord record = entry.record();
            if (log.isGenuine(record)) {
                lacksIn(host, through, record,
                        (!log.isLive(record) ? "a dead record" : record.isSnapshot() ? "a snapshot" : "a record") + of);
            } else {
                mirror.erasedBytes().written(host, "a damaged record" + of, Bytes.wrap(record.bytes()));
            }
        }
        mirror.erasedBytes().written(host, "the file " + file.getFileName() + of, Bytes.wrap(raw.rest()));
    }

    /** As {@link #lacksOnDisk}, for the instances and snapshots in a running learner's memory. */
    void lacksInMemory(Host host, long through, LearnerPart part, LearnerServiceSettings configuration) {
        DeliveredLog log = part.log();
        // The window's size is rounded up to a power of two.
        long first = Math.max(log.first(), log.last() - 2L * configuration.memory().instances());
        for (long instance = first; instance <= log.last(); instance++) {
            try {
                lacksIn(host, through, Objects.requireNonNull(log.unmasked(instance)), "its memory");
            } catch (RecordDamagedException _) {
                // The instance is not in memory.
            }
        }
        if (!configuration.isDurable()) {
            part.store().snapshots().forEach(instance -> lacksIn(host, through,
                    Objects.requireNonNull(part.store().snapshotAtOrBelow(instance)), "a snapshot in its memory"));
        }
    }

    private void lacksIn(Host host, long through, StoredRecord record, String where) {
        if (record.isSnapshot()) {
            lacksIn(host, through, LogRecords.snapshot(record.instance(), record.bytes()), where);
        } else {
            lacksIn(host, through, LogRecords.read(record.instance(), record.bytes()), where);
        }
    }

    private void lacksIn(Host host, long through, Delivered stored, String where) {
        if (stored.instance() <= through) {
            List<Copy> copies = ErasedForms.copiesIn(stored.batch());
            stored.runs().forEach(run -> copies.addAll(ErasedForms.copiesIn(run)));
            lacksForbidden(host, where, through, stored.instance(), copies);
        }
        mirror.erasedBytes().written(host, where, stored.batch());
        stored.runs().forEach(run -> mirror.erasedBytes().written(host, where, run.body()));
    }

    private void lacksIn(Host host, long through, LearnerSnapshot snapshot, String where) {
        if (snapshot.instance() <= through && !snapshot.isBare()) {
            lacksForbidden(host, where, through, snapshot.instance(), LogState.of(snapshot).bufferedValues().stream()
                    .flatMap(block -> ErasedForms.copiesIn(block).stream()).toList());
        }
        mirror.erasedBytes().written(host, where, snapshot.state());
    }

    private void lacksForbidden(Host host, String where, long through, long instance, List<Copy> copies) {
        Copy forbidden = mirror.erasures().forbidden(through, instance, copies);
        checks.that(forbidden == null, "E3",
                "the erasures up to instance %d are called complete, but %s has in %s, at instance %d, %s", through,
                host, where, instance, forbidden);
    }
}
