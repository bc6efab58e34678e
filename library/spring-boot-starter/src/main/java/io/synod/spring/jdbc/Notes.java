package io.synod.spring.jdbc;

import io.synod.Position;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;

/**
 * Short texts that a listener keeps beside its position. Each is a further row of the table of positions, with the text
 * in the column {@code retried}. So they are restored with the position, and need neither a migration nor a further
 * privilege.
 *
 * @param prefix begins the keys of one consumer's notes. It is a hash, since a name could fill the whole column
 * @param newRow the SQL that gives the values of a new note
 */
record Notes(JdbcTemplate jdbc, String table, String prefix, String newRow) {

    /** The position from whose instance on erasures have not reached the tables. */
    static final String ERASURES = "erasures";

    /** Where the log ended when the last rebuild began. The tables are incomplete until the row is there. */
    static final String REBUILD = "rebuild";

    /** The position from which a reset method has begun to undo events, and has committed without finishing. */
    static final String UNDOING = "undoing";

    /** The position from which the tables may have only a part of an event's writes, until the next reset. */
    static final String TORN = "torn";

    private static final int TEXT_CHARS_MAX = 64;

    static Notes of(JdbcTemplate jdbc, String table, String consumer) {
        return new Notes(jdbc, table, "#" + UUID.nameUUIDFromBytes(consumer.getBytes(StandardCharsets.UTF_8)) + "/",
                "VALUES (?, 0, 0, 0, 0, ?)");
    }

    /** These notes add no row until pg_restore has made the primary key, since a duplicate would fail the restore. */
    Notes through(JdbcTemplate other) {
        return new Notes(other, table, prefix, !ConsumerRow.isPostgres(other) ? newRow
                : "SELECT ?, 0, 0, 0, 0, ? WHERE NOT EXISTS (" + MissingRow.RESTORES + ") OR EXISTS"
                        + " (SELECT 1 FROM pg_index WHERE indisunique AND indrelid = '" + table + "'::regclass)");
    }

    /** Returns the notes whose keys continue with a folder's name. */
    Notes in(String folder) {
        return new Notes(jdbc, table, prefix + folder + "/", newRow);
    }

    Map<String, String> all() {
        Map<String, String> all = new TreeMap<>();
        RowCallbackHandler add = row -> all.put(row.getString(1).substring(prefix.length()), row.getString(2));
        jdbc.query("SELECT consumer, retried FROM " + table + " WHERE consumer LIKE ? AND retried IS NOT NULL", add,
                prefix + "%");
        return all;
    }

    @Nullable
    Position position(String key) {
        String text = all().get(key);
        return text == null ? null : Position.parse(text);
    }

    /** A longer text than the column takes is cut. */
    void put(String key, Object value) {
        String whole = value.toString();
        String text = whole.substring(0, Math.min(whole.length(), TEXT_CHARS_MAX));
        if (jdbc.update("UPDATE " + table + " SET retried = ? WHERE consumer = ?", text, prefix + key) == 0) {
            jdbc.update("INSERT INTO " + table + " (consumer, next_instance, next_index, epoch, generation, retried) "
                    + newRow, prefix + key, text);
        }
    }

    /** Returns what {@link #putLongText} has stored in this folder; the empty text if nothing. */
    String longText() {
        Map<String, String> pieces = all();
        return IntStream.range(0, pieces.size()).mapToObj(number -> pieces.get(Integer.toString(number)))
                .collect(Collectors.joining());
    }

    /** Spreads a text over as many notes as it needs, which replace all others of this folder. */
    void putLongText(String text) {
        all().keySet().forEach(this::remove);
        for (int number = 0; number * TEXT_CHARS_MAX < text.length(); number++) {
            put(Integer.toString(number), text.substring(number * TEXT_CHARS_MAX));
        }
    }

    /** The row stays, because the application's role may lack the privilege to delete. */
    void remove(String key) {
        jdbc.update("UPDATE " + table + " SET retried = NULL WHERE consumer = ?", prefix + key);
    }
}
