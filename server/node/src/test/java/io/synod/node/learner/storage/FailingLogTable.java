package io.synod.node.learner.storage;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.protocol.InstanceRanges;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;

/** An engine whose disk fails at one commit. */
final class FailingLogTable implements LogTable {

    private final LogTable table;
    private final int failAt;
    private final IOException failure;
    private int tries;

    FailingLogTable(LogTable table, int failAt, IOException failure) {
        this.table = table;
        this.failAt = failAt;
        this.failure = failure;
    }

    @Override
    public Loaded load() throws IOException {
        return table.load();
    }

    @Override
    public void commit(long commit, List<LogChange> changes) throws IOException {
        tries++;
        if (tries == failAt) {
            throw failure;
        }
        table.commit(commit, changes);
    }

    @Override
    public byte[] read(long instance) throws IOException {
        return table.read(instance);
    }

    @Override
    public void requireReadable(long first, long last) throws IOException {
        table.requireReadable(first, last);
    }

    @Override
    public byte[] readSnapshot(long instance) throws IOException {
        return table.readSnapshot(instance);
    }

    @Override
    public void copyTo(Path directory) throws IOException {
        table.copyTo(directory);
    }

    @Override
    public Checked check(long instance) throws IOException, InterruptedException {
        return table.check(instance);
    }

    @Override
    public long mendOtherFiles() throws IOException, InterruptedException {
        return table.mendOtherFiles();
    }

    @Override
    public void mend(InstanceRanges.Range instances) throws IOException, InterruptedException {
        table.mend(instances);
    }

    @Override
    public void fill(List<Delivered> instances) throws IOException, InterruptedException {
        table.fill(instances);
    }

    @Override
    public void whenUnreadable(BiConsumer<InstanceRanges, String> listener) {
        table.whenUnreadable(listener);
    }

    @Override
    public void reclaim(long first) {
        table.reclaim(first);
    }

    @Override
    public void rewrite(List<Delivered> instances) throws IOException, InterruptedException {
        table.rewrite(instances);
    }

    @Override
    public void rewrite(LearnerSnapshot snapshot) throws IOException, InterruptedException {
        table.rewrite(snapshot);
    }

    @Override
    public long purge() throws IOException, InterruptedException {
        return table.purge();
    }

    @Override
    public void stopErasing() {
        table.stopErasing();
    }

    @Override
    public void settle() {
        table.settle();
    }

    @Override
    public void close() {
        table.close();
    }
}
