package io.synod.simulation.learner;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.record.LogRecords;
import io.synod.simulation.disk.StoredRecord;
import io.synod.simulation.disk.TableObserver;
import io.synod.simulation.process.SimulatedScheduler;
import io.synod.simulation.world.Host;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Tells the checkers what happens in the table of a learner. */
public final class StoreWatch implements TableObserver {

    private final Surroundings around;
    private final Host host;
    private final SimulatedScheduler scheduler;
    /** Null while the store is being opened. The checkers learn the outcome of that when the learner starts. */
    private @Nullable HostedLearner service;

    StoreWatch(Surroundings around, Host host, SimulatedScheduler scheduler) {
        this.around = around;
        this.host = host;
        this.scheduler = scheduler;
    }

    void attach(HostedLearner started) {
        service = started;
    }

    @Override
    public void cutting(long before, long first) {
        HostedLearner running = Objects.requireNonNull(service);
        around.trace().print(() -> host + " retains the log from instance " + first + " on");
        scheduler.check(() -> around.copiesCheck().cut(host, before, first, running.log().last()));
        scheduler.check(() -> around.keepingCheck().cut(host, running.checkpoints().all(), before, first,
                running.log().last()));
        scheduler.check(() -> around.retentionCheck().cut(host, before, first, running.log().last()));
        scheduler.check(() -> AgeCheck.cut(around, host, running.log().logId(), before, first, running.log().last()));
    }

    @Override
    public void written(StoredRecord record) {
        scheduler.check(() -> around.erasureCheck().written(host, record));
    }

    @Override
    public void filled(Delivered instance) {
        around.faults().countHistory("healed instances");
        scheduler.check(() -> around.erasureCheck().filled(host, Objects.requireNonNull(service).log(), instance));
    }

    @Override
    public void replaced(StoredRecord former, StoredRecord record) {
        if (record.isSnapshot()) {
            around.faults().erasures.snapshots++;
        } else {
            around.faults().erasures.count(LogRecords.read(former.instance(), former.bytes()),
                    LogRecords.read(record.instance(), record.bytes()));
        }
    }

    @Override
    public void stored(long through) {
        if (service != null) {
            around.checker().learnerStored(host.id(), through);
        }
    }

    @Override
    public void interrupted() {
        around.faults().countHistory("power cuts in a change");
    }

    @Override
    public void failed() {
        around.faults().countHistory("failed commits");
        around.checker().learnerFailed(host.id());
    }
}
