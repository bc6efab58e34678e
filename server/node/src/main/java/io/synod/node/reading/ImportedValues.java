package io.synod.node.reading;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.StreamFilter;
import org.jspecify.annotations.Nullable;

/** Finds out whether streams begin with imported values, whose original time differs from the log's. */
final class ImportedValues implements DeliveredLog.ValueConsumer {

    private static final int VALUES_MAX = 100;
    private static final long BYTES_MAX = 64 << 10;

    private boolean isFound;

    private ImportedValues() {}

    static boolean isImported(Labels labels) {
        return labels.headers().containsKey(Labels.ORIGINAL_TIME);
    }

    /** @param streams null for the whole log */
    static boolean areAtBeginning(DeliveredLog log, @Nullable StreamFilter streams) {
        ImportedValues search = new ImportedValues();
        try {
            var unused =
                    log.read(LogPosition.atStartOf(log.first()), VALUES_MAX, BYTES_MAX, log.select(streams), search);
        } catch (PositionGoneException | RecordDamagedException e) {
            // The read itself does not need the beginning, and must not fail for it.
        }
        return search.isFound;
    }

    @Override
    public void accept(long instance, int index, SessionId session, long number, Bytes value) {}

    @Override
    public void acceptLabeled(long instance, int index, SessionId session, long number, LabeledValue value) {
        isFound |= isImported(value.labels());
    }
}
