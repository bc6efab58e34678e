package io.synod.spring.jdbc;

import io.synod.spring.container.Projection;
import java.util.Map;
import java.util.stream.Stream;

/** A reason why a listener's tables may be wrong. It is a note, so every instance warns of it until the next reset. */
enum Doubt {

    /** Values have come again, and nothing was cleared. Only the tables of version 0.7.0 have this note. */
    REPEATED("had no row in this database, and has handled the values before %s again without clearing anything."
            + " That is right only if its tables were empty"),
    /** The tables were begun in the middle of the streams. Only the tables of version 0.7.0 have this note. */
    PARTIAL("had no row in this database, and has begun at %s. Its tables lack the earlier values"),
    /** An event was read as its family's fallback type. */
    UNKNOWN("has passed events of a type that its release did not know, the last at %s"),
    /** A rollback has not rebuilt. */
    KEPT("goes on with the tables of a higher revision, because it cannot decode the event at %s, and so could not"
            + " make them again");

    private final String text;

    Doubt(String text) {
        this.text = text;
    }

    void note(Notes notes, Object detail) {
        notes.put(name(), detail);
    }

    static void removeAll(Notes notes) {
        Stream.of(values()).forEach(doubt -> notes.remove(doubt.name()));
    }

    static void show(Map<String, String> noted, Projection projection) {
        for (Doubt doubt : values()) {
            String detail = noted.get(doubt.name());
            projection.warnings().set(doubt.name(),
                    detail == null ? null : doubt.text.formatted(detail) + ". " + projection.howToRebuild());
        }
    }
}
