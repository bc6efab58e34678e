package io.synod.cli.transfer;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.PseudoConsumers;
import java.util.List;

/**
 * The consumers in which a log keeps the progress of one import. Each holds a number as the index of a position in
 * instance 1, which every log has. An append can move a consumer on the condition that nobody else has, and unlike an
 * idempotency key a consumer is never forgotten.
 */
final class ImportRecord {

    private final int id;
    private final List<String> consumers;

    /** @param id 0 or more */
    ImportRecord(int id) {
        this.id = id;
        this.consumers = PseudoConsumers.ofImport(id);
    }

    /**
     * Returns the record of an input. It is the same record after the file was renamed, or when a pipe brings it.
     *
     * @param givenName what the user has named the import; empty if nothing
     * @param first the encoded values of the input's first append
     */
    static ImportRecord of(String givenName, List<Bytes> first) {
        return new ImportRecord(ImportProgress.NONE.after(List.of(Bytes.ofUtf8(givenName))).after(first).checksum());
    }

    /** Returns the position that stands for this record at {@link PseudoConsumers#ofImportName}. */
    LogPosition id() {
        return holding(id);
    }

    List<String> consumers() {
        return consumers;
    }

    /** Returns the progress that the positions of the {@link #consumers} stand for. */
    static ImportProgress progressAt(List<LogPosition> positions) {
        return new ImportProgress(positions.getFirst().index(), positions.getLast().index());
    }

    /** Returns the append that writes a step's values only if all earlier values are written, and these are not. */
    AtomicAppend appendOf(ImportInput.Step step) {
        boolean isFirst = step.before().values() == 0;
        return new AtomicAppend(false, step.values(), List.of(
                new AtomicAppend.Move(consumers.getFirst(),
                        isFirst ? LogPosition.NOWHERE : holding(step.before().values()),
                        holding(step.after().values())),
                new AtomicAppend.Move(consumers.getLast(),
                        isFirst ? LogPosition.NOWHERE : holding(step.before().checksum()),
                        holding(step.after().checksum()))),
                List.of());
    }

    private static LogPosition holding(int number) {
        return new LogPosition(1, number);
    }
}
