package io.synod.benchmarks.events;

import io.synod.Codec;
import io.synod.Synod;
import io.synod.benchmarks.harness.Span;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The process that loads both systems. It reads its {@link Plan} as a line of JSON from standard input, since the plan
 * has secrets. It prints each finished row to standard output, and its progress to standard error.
 */
public final class EventsClient {

    /**
     * A running system.
     *
     * @param address a URL, or the path of a cluster file
     * @param directory has the files of all servers that answer reads
     */
    record Servers(String address, String directory) {}

    record Plan(Servers synod, Servers postgres, List<Row> rows, int turns, Span time, Span warmup, int streams,
            int largeStreams) {

        Synod connect() {
            return synod.address.contains("://") ? Synod.connect(synod.address) : Synod.connect(Path.of(synod.address));
        }
    }

    /** Of PostgreSQL, only the driver has code to compile. */
    static final double POSTGRES_WARMUP_SHARE = 1 / 6.0;

    private static final String HEADING = """
            | load | callers | Synod, a second | p99, ms | PostgreSQL, a second | p99, ms | ratio | events read |
            |---|---|---|---|---|---|---|---|
            """;
    private static final String ACCOUNT = "account-";
    private static final String ARCHIVE = "archive-";
    private static final String REPLAYED = ACCOUNT + "1";
    private static final int WARMUP_STREAMS = 500;
    private static final int WARMUP_ROUNDS = 3;
    /** After other rows, only the code of aggregates is left to compile. */
    private static final double AGGREGATES_WARMUP_SHARE = 1 / 4.0;
    /** Reads fill the page cache again, so a cold trial ends while most of the log is still on disk only. */
    private static final int COLD_READS = 300;

    private final Plan plan;
    private final PostgresStore database;
    private final CheckedStore synod;
    private final CheckedStore postgres;
    private final long startNanos = System.nanoTime();
    /** Counts the pairs of trials. Both trials of a pair draw the same streams from this number. */
    private long pair;

    private EventsClient(Plan plan, Synod connection, PostgresStore database) {
        this.plan = plan;
        this.database = database;
        this.synod = new CheckedStore("Synod", new SynodStore(connection.log(Codec.BYTES)));
        this.postgres = new CheckedStore("PostgreSQL", database);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Plan plan = JsonMapper.shared().readValue(
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine(), Plan.class);
        try (Synod connection = plan.connect();
                PostgresStore database = new PostgresStore(plan.postgres.address)) {
            new EventsClient(plan, connection, database).run(connection);
        } catch (IOException | SQLException | RuntimeException e) {
            e.printStackTrace();
            // The benchmark's own error repeats the last lines.
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    private void run(Synod connection) throws IOException, SQLException, InterruptedException {
        List<Row> ofAggregates = plan.rows.stream().filter(Row::isOfAggregates).toList();
        List<Row> others = plan.rows.stream().filter(row -> !row.isOfAggregates()).toList();
        if (!others.isEmpty()) {
            measureAll(others);
        }
        if (!ofAggregates.isEmpty()) {
            System.out.print(others.isEmpty() ? "" : "\n");
            new AggregateRows(plan, connection, database, this::progress).measure(ofAggregates,
                    plan.warmup.times(others.isEmpty() ? 1 : AGGREGATES_WARMUP_SHARE));
        }
    }

    private void measureAll(List<Row> rows) throws IOException, SQLException, InterruptedException {
        fill(ACCOUNT, plan.streams, false);
        if (plan.warmup.millis() > 0) {
            warmUp(rows);
        }
        System.out.print(HEADING);
        boolean isLarge = false;
        for (Row row : rows) {
            if (row.streams == Row.Streams.ARCHIVE && !isLarge) {
                isLarge = true;
                fill(ARCHIVE, plan.largeStreams, true);
                database.checkpoint();
                // Reads that miss the caches take other code, which this pair of trials warms up.
                var _ = takeTurns(Row.LARGE_32, true);
            }
            measure(row);
        }
    }

    private void fill(String prefix, int streams, boolean isLarge) throws SQLException {
        for (CheckedStore store : List.of(synod, postgres)) {
            progress("writing " + streams + " streams to " + store.name);
            store.fill(prefix, streams, isLarge);
        }
        database.vacuum();
    }

    /** Runs the operations of all rows, but writes only to streams that no row reads. */
    private void warmUp(List<Row> rows) throws SQLException, InterruptedException {
        progress("warming up");
        Span each = plan.warmup.times(1.0 / WARMUP_ROUNDS / rows.size());
        for (int round = 0; round < WARMUP_ROUNDS; round++) {
            for (Row row : rows) {
                pair++;
                Names names = !row.writes() ? drawn(ACCOUNT, plan.streams)
                        : fresh(row.streams == Row.Streams.HOT ? 1 : WARMUP_STREAMS);
                var _ = load(synod, row, names, each, Long.MAX_VALUE);
                var _ = load(postgres, row, names, each.times(POSTGRES_WARMUP_SHARE), Long.MAX_VALUE);
            }
        }
        audit();
    }

    private void measure(Row row) throws IOException, SQLException, InterruptedException {
        if (row == Row.REPLAY) {
            database.createPrefixIndex(REPLAYED);
        }
        List<Turn> pairs = new ArrayList<>();
        for (int turn = 0; turn < plan.turns; turn++) {
            pairs.add(takeTurns(row, turn % 2 == 0));
            List<Trial> last = pairs.getLast().trials();
            progress(String.format(Locale.ROOT, "%s: Synod %,.0f, PostgreSQL %,.0f a second", row,
                    last.getFirst().perSecond(), last.getLast().perSecond()));
        }
        if (row == Row.REPLAY) {
            database.dropPrefixIndex();
        }
        if (row.writes()) {
            audit();
        }
        String line = Turn.line(row, pairs);
        progress(line);
        System.out.println(line);
    }

    private void audit() throws SQLException, InterruptedException {
        synod.audit();
        postgres.audit();
        database.vacuum();
    }

    private Turn takeTurns(Row row, boolean isSynodFirst) throws IOException, SQLException, InterruptedException {
        pair++;
        synod.catchUpWith(postgres, ACCOUNT);
        postgres.catchUpWith(synod, ACCOUNT);
        if (isSynodFirst) {
            return new Turn(trial(synod, plan.synod, row), trial(postgres, plan.postgres, row));
        }
        Trial first = trial(postgres, plan.postgres, row);
        return new Turn(trial(synod, plan.synod, row), first);
    }

    private Trial trial(CheckedStore store, Servers servers, Row row)
            throws IOException, SQLException, InterruptedException {
        database.awaitStandbys();
        if (row.isCold()) {
            PageCache.evict(Path.of(servers.directory));
        } else if (row.streams == Row.Streams.ARCHIVE) {
            PageCache.load(Path.of(servers.directory));
        }
        // The garbage of the other system's trial would otherwise be collected during this one.
        System.gc();
        Names names = switch (row.streams) {
            case ACCOUNTS -> drawn(ACCOUNT, plan.streams);
            case HOT -> fresh(1);
            case ARCHIVE -> drawn(ARCHIVE, plan.largeStreams);
        };
        return load(store, row, names, plan.time, row.isCold() ? COLD_READS : Long.MAX_VALUE);
    }

    /** Chooses the stream of an attempt, from the numbers that {@link Trial.Attempt} describes. */
    private interface Names {
        String of(long number, long done);
    }

    private Names drawn(String prefix, int streams) {
        long seed = pair << Integer.SIZE;
        return (number, _) -> prefix + new SplittableRandom(seed + number).nextInt(streams);
    }

    /** Returns so many streams at a time, which begin empty and are replaced as they fill. */
    private Names fresh(int streams) {
        String prefix = "hot-" + pair + "-";
        return (number, done) -> prefix + (done / Row.HOT_EVENTS / streams * streams + number % streams);
    }

    private Trial load(CheckedStore store, Row row, Names names, Span time, long operationsMax)
            throws InterruptedException {
        Trial trial = Trial.run(row.callers, time, operationsMax, switch (row.operation) {
            case READ -> (caller, number, done) -> store.read(caller, names.of(number, done));
            case APPEND -> (caller, number, done) -> store.tryAppend(caller, names.of(number, done));
            case UPDATE -> (caller, number, done) -> store.update(caller, names.of(number, done));
            case REPLAY -> replay(store);
            case COMMAND -> throw new IllegalArgumentException(row + " is a row of aggregates");
        });
        return row == Row.REPLAY ? trial.inEvents() : trial;
    }

    private Trial.Attempt replay(CheckedStore store) {
        int events = CheckedStore.EVENTS_A_STREAM
                * (int) IntStream.range(0, plan.streams).filter(id -> (ACCOUNT + id).startsWith(REPLAYED)).count();
        return (_, _, _) -> {
            store.replay(REPLAYED, events);
            return events;
        };
    }

    private void progress(String text) {
        System.err.printf(Locale.ROOT, "%4.0f s  %s%n", (System.nanoTime() - startNanos) / 1e9, text);
    }
}
