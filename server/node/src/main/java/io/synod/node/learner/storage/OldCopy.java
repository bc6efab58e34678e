package io.synod.node.learner.storage;

import io.synod.node.learner.segment.LogCopy;
import io.synod.node.oldstore.OldLearnerStore;
import io.synod.node.oldstore.OldLog;
import io.synod.protocol.InstanceRanges;
import java.io.IOException;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Shows a backup or a former data directory of an earlier format as any other copy. Thread-safe. */
record OldCopy(Path store, OldLog log) implements LogCopy {

    static OldCopy open(Path store) throws IOException {
        return new OldCopy(store, OldLearnerStore.openDespiteDamage(store));
    }

    /** Returns the contents of an old log in today's terms. */
    static Loaded loaded(OldLog.Contents contents) {
        NavigableMap<Long, Integer> snapshots = new TreeMap<>();
        contents.snapshots().forEach((instance, length) -> snapshots.put(instance, length - Long.BYTES));
        return new Loaded(contents.log(), contents.first(), contents.last(), new TreeMap<>(contents.marks()),
                snapshots, new TreeMap<>(contents.erasures()));
    }

    @Override
    public Loaded load() {
        return loaded(log.contents());
    }

    @Override
    public byte[] read(long instance) throws IOException {
        return log.read(instance);
    }

    @Override
    public byte[] readSnapshot(long instance) throws IOException {
        return log.readSnapshot(instance);
    }

    /** Reads all files, since only the backups of a running learner choose some. */
    @Override
    public void requireWhole(InstanceRanges holes, Choice choice) throws IOException {
        try (OldLog whole = OldLearnerStore.open(store)) {
            if (!whole.contents().damage().isEmpty()) {
                throw new IOException(whole.contents().damage());
            }
            OldLog.Scanned scanned = whole.scan(holes, (instance, record) -> {});
            InstanceRanges lacking = scanned.holes().minus(holes);
            if (!lacking.isEmpty()) {
                throw new IOException(
                        scanned.damage().isEmpty() ? "no file has " + lacking.inWords() : scanned.damage());
            }
        }
    }

    @Override
    public void close() {
        log.close();
    }
}
