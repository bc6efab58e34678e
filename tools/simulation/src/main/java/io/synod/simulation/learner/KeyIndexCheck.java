package io.synod.simulation.learner;

import io.synod.learner.session.SessionTable;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.index.KeyIndex;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.Levels;
import io.synod.protocol.entry.EntryReader;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.QuotedKey;
import io.synod.protocol.entry.RewrittenBatch;
import io.synod.protocol.entry.ValueBlocks;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.KeyOriginal;
import io.synod.simulation.failure.Checks;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Demands that a learner's index of keys has the key of each value that the log's table has forgotten (rule U6). */
final class KeyIndexCheck {

    private final LearnerPart part;
    private final Checks checks;
    /** The instance of each key that the table has had at some check. */
    private final Map<Digest, Long> seen = new LinkedHashMap<>();
    private long checkedAt;

    KeyIndexCheck(LearnerPart part, Checks checks) {
        this.checks = checks;
        this.part = part;
    }

    /** Keys go with their instances, so only a learner with the whole log is asked. */
    void check(boolean hasHoles) {
        KeyIndex index = Objects.requireNonNull(part.calls().keys().index());
        long last = part.log().last();
        if (last == checkedAt || last != part.role().delivered() || part.log().first() > 1 || hasHoles) {
            return;
        }
        checkedAt = last;
        SessionTable table = part.role().logState().sessions();
        Map<Digest, Long> forgotten = new LinkedHashMap<>(seen);
        table.keys().all().forEach(known -> {
            forgotten.remove(known.key);
            if (!known.value.equals(Digest.NONE)) {
                seen.put(known.key, known.instance);
            }
        });
        Map<Digest, KeyOriginal> found = index.find(List.copyOf(forgotten.keySet()), last, table.limits());
        if (found != null) {
            forgotten.forEach((key, instance) -> {
                KeyOriginal original = found.get(key);
                checks.that(original != null && original.instance() >= instance || hasHadNoValue(key), "U6",
                        "the index of learner %d lacks a key of instance %d", part.role().id(), instance);
                seen.remove(key);
            });
        }
    }

    /** The table also has the key of an append that only moves consumers, whose retry can repeat no value. */
    private boolean hasHadNoValue(Digest key) {
        for (long instance = 1; instance <= part.log().last(); instance++) {
            Bytes batch = Objects.requireNonNull(part.log().unmasked(instance)).batch();
            EntryReader reader = new EntryReader(RewrittenBatch.entriesOf(batch), Levels.OWN.highest());
            for (LogEntry entry = reader.next(); entry != null; entry = reader.next()) {
                if (entry instanceof LogEntry.KeyedValue keyed && QuotedKey.digest(keyed.key()).equals(key)) {
                    var append = AtomicAppend.read(ValueBlocks.valuesIn(keyed.value().body()).iterator().next());
                    if (append != null && append.values().isEmpty()) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
