package io.synod.spring.jdbc;

import io.synod.ConsumerClaim;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.SynodException;
import io.synod.spring.container.Positions;
import io.synod.spring.container.Warnings;
import io.synod.spring.jdbc.ConsumerRow.State;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Notes in the database which values are parked. A reset makes the log forget those that are to come again. If the
 * reset is taken back they do not come, and only these notes still say that the tables lack them.
 */
final class ParkedNotes {

    /** Repeats a part of the row, and so shows whether the stored row has moved without these notes. */
    private static final String STAMP = "stamp";

    private final Notes notes;
    private final ConsumerClaim<byte[]> claim;
    private final Warnings warnings;
    private Map<String, String> stored = Map.of();
    private List<Position> noted = List.of();

    ParkedNotes(Notes all, ConsumerClaim<byte[]> claim, Warnings warnings) {
        this.notes = all.in("parked");
        this.claim = claim;
        this.warnings = warnings;
    }

    /** Call it whenever a transaction may have been rolled back. */
    void load() {
        stored = notes.all();
        noted = stored.entrySet().stream().filter(note -> !note.getKey().equals(STAMP))
                .map(note -> Position.parse(note.getValue())).toList();
    }

    /** Parks again what the claim's generation would pass, given the row of the former generation. */
    void restore(State row) {
        List<Position> lost = noted.stream().filter(value -> Positions.isBefore(value, claim.origin())
                && Positions.isBefore(value, row.next()) && !claim.isPassed(value)).toList();
        if (!lost.isEmpty() && !stampOf(row).equals(stored.get(STAMP))) {
            warnings.set("unparked", "may lack the values " + lost + ", which were parked before its last reset."
                    + " It has gone on since then, and has no record of whether it has handled them, so they are"
                    + " not parked again");
            return;
        }
        warnings.set("unparked", null);
        for (Position value : lost) {
            claim.park(new StreamEntry<>(value, Instant.EPOCH, List.of(), Map.of(), new byte[0]),
                    new SynodException("the value was parked before a reset, and has not been handled since"), 1);
        }
    }

    boolean areCurrent(State row) {
        return noted.equals(unapplied(row)) && (noted.isEmpty() || stampOf(row).equals(stored.get(STAMP)));
    }

    /** Call it in the transaction that writes this row. */
    void write(State row) {
        if (areCurrent(row)) {
            return;
        }
        noted = unapplied(row);
        Map<String, String> next = slotsOf(noted);
        if (!next.isEmpty()) {
            next.put(STAMP, stampOf(row));
        }
        stored.keySet().stream().filter(key -> !next.containsKey(key)).forEach(notes::remove);
        next.forEach((key, text) -> {
            if (!text.equals(stored.get(key))) {
                notes.put(key, text);
            }
        });
        stored = next;
    }

    /** The row of a note is never deleted, so a new value takes the first number that is free. */
    private Map<String, String> slotsOf(List<Position> values) {
        Set<String> texts = values.stream().map(Position::toString).collect(Collectors.toCollection(HashSet::new));
        Map<String, String> slots = new HashMap<>(stored);
        slots.values().retainAll(texts);
        slots.values().forEach(texts::remove);
        int slot = 0;
        for (String text : texts) {
            while (slots.putIfAbsent(Integer.toString(slot), text) != null) {
                slot++;
            }
        }
        return slots;
    }

    private List<Position> unapplied(State row) {
        Position retried = row.retried();
        return retried == null ? claim.parked() : claim.parked().stream()
                .filter(value -> Positions.isBefore(value, retried) || Positions.isBefore(retried, value)).toList();
    }

    private static String stampOf(State row) {
        Position retried = row.retried();
        return row.generation() + (retried == null ? "" : " " + retried.instance() + ":" + retried.index());
    }
}
