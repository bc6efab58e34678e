package io.synod.spring.jdbc;

import io.synod.Position;
import io.synod.SynodException;
import io.synod.spring.container.Cursor;
import io.synod.spring.container.Projection;
import io.synod.spring.jdbc.ConsumerRow.Guard;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.RowCallbackHandler;

/**
 * Notices on PostgreSQL that a listener's tables were dropped, restored or taken over without its row. It learns the
 * tables from the locks of some of the listener's transactions, and notes those that have rows. On other databases it
 * does nothing. For one thread.
 */
final class TableWatch {

    /**
     * PostgreSQL's numbers of a table, of its schema and of the table of positions, and the listener's fingerprint.
     * Whatever is dropped and made again gets a new number.
     */
    private record Mark(long table, long schema, long positions, long fingerprint) {

        static Mark parse(String text) {
            long[] numbers = Stream.of(text.split(" ")).mapToLong(Long::parseLong).toArray();
            return new Mark(numbers[0], numbers[1], numbers[2], numbers[3]);
        }

        @Override
        public String toString() {
            return table + " " + schema + " " + positions + " " + fingerprint;
        }
    }

    /** A table that the same methods have filled under another consumer's name. */
    private record Twin(String consumer, String table) {}

    private static final String TABLES = """
            SELECT quote_ident(n.nspname) || '.' || quote_ident(c.relname), c.oid, n.oid, p.oid
            FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace JOIN pg_class p ON p.oid = to_regclass(?)
            WHERE c.oid <> p.oid AND c.relkind IN ('r', 'p') AND c.relpersistence <> 't' AND NOT c.relispartition
            AND NOT c.relrowsecurity AND n.nspname <> 'pg_catalog' AND has_schema_privilege(n.oid, 'USAGE')
            AND has_table_privilege(c.oid, 'SELECT')
            """;
    private static final String NAMED = TABLES + "AND c.oid = to_regclass(?)";
    private static final String WRITTEN = TABLES
            + "AND c.oid IN (SELECT relation FROM pg_locks WHERE pid = pg_backend_pid() AND mode = 'RowExclusiveLock')";
    private static final String UNUSED = TABLES + "AND c.relname = p.relname";

    private static final String FOLDER = "table";
    /** The note of a consumer that nobody has set, until it has written to a table. */
    private static final String NEW = "new";
    /** The mark of a table that a twin has cleared. */
    private static final Mark TAKEN = new Mark(0, 0, 0, 0);
    private static final int TABLES_MAX = 32;
    private static final int FIRST_SAMPLES = 16;
    private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Projection projection;
    private final ConsumerRow row;
    private final Notes notes;
    private final Map<String, Mark> known = new TreeMap<>();
    /** The tables that the catalog has had since the last load. */
    private final Set<String> existing = new HashSet<>();
    private Map<String, Mark> unusedPositions = Map.of();
    private List<Twin> filledByTwins = List.of();
    private boolean isOn;
    private boolean isNew;
    private long samples;
    private long sampledNanos;

    TableWatch(Projection projection, ConsumerRow row, Notes notes) {
        this.projection = projection;
        this.row = row;
        this.notes = notes;
    }

    /** Reads the notes. Call it outside a transaction. */
    void load() {
        known.clear();
        existing.clear();
        samples = 0;
        isOn = ConsumerRow.isPostgres(row.jdbc) && hasCatalog();
        if (isOn) {
            notes.in(FOLDER).all().forEach((table, text) -> known.put(table, Mark.parse(text)));
            isNew = notes.all().containsKey(NEW);
            filledByTwins = isNew ? twins().stream().filter(twin -> hasRows(twin.table())).toList() : List.of();
            unusedPositions = marks(UNUSED, row.table);
            known.values().forEach(this::warnOfUnusedPositions);
        }
    }

    /** Other databases give themselves PostgreSQL's name, and an administrator may hide its views. */
    private boolean hasCatalog() {
        try {
            var unused = marks(WRITTEN, row.table);
            return true;
        } catch (BadSqlGrammarException | UncategorizedSQLException e) {
            projection.warnings().set("catalog", "cannot notice dropped tables: " + e.getMostSpecificCause());
            return false;
        }
    }

    private void warnOfUnusedPositions(Mark written) {
        unusedPositions.forEach((table, mark) -> {
            if (mark.schema() == written.schema() && projection.table().isEmpty()) {
                projection.warnings().set("schema", "keeps its position outside the schema of its tables, so a backup"
                        + " of that schema lacks it. Move the rows to " + table + ", and name that in positionTable");
            }
        });
    }

    /** Returns the numbers that the tables had when they were last reviewed. */
    List<Guard> guards() {
        return known.entrySet().stream()
                .map(one -> new Guard(one.getKey(), one.getValue().table(), existing.contains(one.getKey()))).toList();
    }

    /** Reading the locks costs more than a small transaction, so a busy listener does it seldom. */
    boolean isSampleDue() {
        return isOn && (samples < FIRST_SAMPLES || !filledByTwins.isEmpty()
                || System.nanoTime() - sampledNanos > SAMPLE_NANOS);
    }

    /** Notes the tables that the thread's transaction has written to. */
    void sample() {
        marks(WRITTEN, row.table).forEach((table, mark) -> {
            if (!known.containsKey(table) && known.size() < TABLES_MAX && hasRows(table)) {
                filledByTwins.stream().filter(twin -> twin.table().equals(table)).forEach(this::onRenamed);
                note(table, mark);
                warnOfUnusedPositions(mark);
            }
        });
        if (isNew && !known.isEmpty()) {
            notes.remove(NEW);
            isNew = false;
            filledByTwins = List.of();
        }
        samples++;
        sampledNanos = System.nanoTime();
    }

    private void onRenamed(Twin twin) {
        if (projection.hook().method() != null) {
            // Any other exception would count against the value, and might have it parked.
            throw new Cursor.UselessClaimException("the same methods have filled " + twin.table() + " as the consumer '"
                    + twin.consumer() + "', so a new consumer would apply their values twice. "
                    + projection.howToRebuild() + ", or set the consumer to the position of the former one");
        }
        Doubt.RENAMED.note(notes, twin.table());
    }

    /** Returns whether {@link #review} has something to do. A table that is missing may yet come back. */
    boolean hasNews() {
        return known.entrySet().stream().anyMatch(one -> {
            Mark now = markOf(one.getKey());
            warnIfMissing(one.getKey(), now);
            return now != null && (!now.equals(one.getValue()) || !hasRows(one.getKey()));
        });
    }

    private void warnIfMissing(String table, @Nullable Mark now) {
        projection.warnings().set("missing " + table,
                now != null ? null : "has written to the table " + table + ", which does not exist now");
    }

    /**
     * Brings the notes up to date, in the thread's transaction.
     *
     * @throws SynodException if a table does not fit the position
     */
    void review(@Nullable Position reached) {
        known.forEach((table, was) -> {
            Mark now = markOf(table);
            String loss = now == null || now.table() == was.table() ? null : judge(table, was, now);
            if (loss != null) {
                throw new SynodException("the table " + table + " " + loss + ", but the row in " + row.table
                        + " is still at " + reached + ". " + projection.howToRebuild()
                        + ". If the table is right as it is, run " + projection.commandFor(reached));
            }
        });
        accept();
    }

    /** Returns what has made a replaced table wrong; null if it may be right, as after a migration that copies it. */
    private @Nullable String judge(String table, Mark was, Mark now) {
        if (was.equals(TAKEN)) {
            return "was rebuilt under another consumer's name";
        }
        boolean isWithoutRow = was.positions() == now.positions();
        // A table that lives on under another name was set aside on purpose.
        boolean isDropped = !isWithoutRow
                || row.jdbc.queryForList("SELECT 1 FROM pg_class WHERE oid = ?::oid", was.table()).isEmpty();
        if (isDropped && isWithoutRow && was.schema() != now.schema()) {
            return "was restored or made again with its schema";
        }
        boolean isEmpty = !hasRows(table);
        if (isDropped && isEmpty && projection.hook().method() != null) {
            return "was dropped and is empty now";
        }
        if (isWithoutRow || isEmpty) {
            Doubt.REPLACED.note(notes, table);
        }
        return null;
    }

    /** An empty table has nothing to lose, so it is forgotten until it is written to again. */
    private void accept() {
        for (String table : List.copyOf(known.keySet())) {
            Mark now = markOf(table);
            warnIfMissing(table, now);
            if (now != null && hasRows(table)) {
                note(table, now);
            } else if (now != null) {
                known.remove(table);
                notes.in(FOLDER).remove(table);
            }
        }
    }

    /** Takes the tables as they are at the end of a reset's transaction, and stops the twins that have lost theirs. */
    void onReset(boolean isNewConsumer, boolean hasCleared) {
        if (!isOn) {
            return;
        }
        accept();
        for (String table : List.copyOf(known.keySet())) {
            if (hasCleared && !existing.contains(table)) {
                // A migration has dropped the table for good.
                known.remove(table);
                notes.in(FOLDER).remove(table);
                projection.warnings().set("missing " + table, null);
            }
        }
        notes.remove(NEW);
        if (isNewConsumer) {
            notes.put(NEW, true);
        }
        for (Twin twin : hasCleared ? twins() : List.<Twin>of()) {
            if (!hasRows(twin.table())) {
                row.jdbc.update("UPDATE " + row.table + " SET epoch = epoch + 1 WHERE consumer = ?", twin.consumer());
                Notes.of(row.jdbc, row.table, twin.consumer()).in(FOLDER).put(twin.table(), TAKEN);
            }
        }
    }

    private List<Twin> twins() {
        List<Twin> twins = new ArrayList<>();
        for (String other : row.jdbc.query("SELECT consumer FROM " + row.table + " WHERE generation > 0"
                + " AND consumer <> ?", (found, number) -> found.getString(1), projection.consumer())) {
            Notes.of(row.jdbc, row.table, other).in(FOLDER).all().forEach((table, text) -> {
                if (Mark.parse(text).fingerprint() == projection.fingerprint() && markOf(table) != null) {
                    twins.add(new Twin(other, table));
                }
            });
        }
        return twins;
    }

    private void note(String table, Mark mark) {
        known.put(table, mark);
        notes.in(FOLDER).put(table, mark);
    }

    /** The catalog must have confirmed the name. */
    private boolean hasRows(String table) {
        return !row.jdbc.queryForList("SELECT 1 FROM " + table + " LIMIT 1").isEmpty();
    }

    private @Nullable Mark markOf(String table) {
        existing.remove(table);
        return marks(NAMED, row.table, table).get(table);
    }

    private Map<String, Mark> marks(String query, Object... arguments) {
        Map<String, Mark> marks = new TreeMap<>();
        RowCallbackHandler add = found -> marks.put(found.getString(1),
                new Mark(found.getLong(2), found.getLong(3), found.getLong(4), projection.fingerprint()));
        row.jdbc.query(query, add, arguments);
        existing.addAll(marks.keySet());
        return marks;
    }
}
