package io.synod.benchmarks.events;

import io.synod.Codec;
import io.synod.Synod;
import io.synod.benchmarks.harness.Span;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Measures the rows of aggregates. Each trial gets new streams and new caches, so that all three columns begin with
 * equal streams, and with every state in their caches.
 */
final class AggregateRows {

    private static final String HEADING = """
            | commands, with warm caches | callers | Synod, a second | p99, ms | plain PostgreSQL, a second | p99, ms \
            | ratio | cached PostgreSQL, a second | p99, ms | ratio | events in a stream |
            |---|---|---|---|---|---|---|---|---|---|---|
            """;
    private static final int LONG_EVENTS = 10_000;
    /** A trial has a tenth of the streams and half the time of other rows, which keeps the whole run short. */
    private static final int STREAMS_DIVISOR = 10;
    private static final double TIME_SHARE = 0.5;

    private final EventsClient.Plan plan;
    private final Synod connection;
    private final PostgresStore database;
    private final Consumer<String> progress;
    private final CheckedStore synod;
    private final CheckedStore plain;
    private final CheckedStore cached;
    /** Counts the triples of trials. All trials of a triple draw the same streams from this number. */
    private long triple;
    private int trials;

    AggregateRows(EventsClient.Plan plan, Synod connection, PostgresStore database, Consumer<String> progress) {
        this.plan = plan;
        this.connection = connection;
        this.database = database;
        this.progress = progress;
        this.synod = new CheckedStore("Synod", new SynodStore(connection.log(Codec.BYTES)));
        this.plain = new CheckedStore("plain PostgreSQL", database);
        this.cached = new CheckedStore("cached PostgreSQL", database);
    }

    /** Prints the table. Each turn runs all rows, so that the long stream and the short ones meet the same drift. */
    void measure(List<Row> rows, Span warmup) throws SQLException, InterruptedException {
        if (warmup.millis() > 0) {
            progress.accept("warming up aggregates");
            Span each = warmup.times(1.0 / rows.size());
            for (Row row : rows) {
                var _ = takeTurns(row, true, each, each.times(EventsClient.POSTGRES_WARMUP_SHARE));
            }
        }
        Span time = plan.time().times(TIME_SHARE);
        Map<Row, List<Turn>> results = new EnumMap<>(Row.class);
        for (int turn = 0; turn < plan.turns(); turn++) {
            database.vacuum();
            for (Row row : rows) {
                Turn result = takeTurns(row, turn % 2 == 0, time, time);
                results.computeIfAbsent(row, _ -> new ArrayList<>()).add(result);
                progress.accept(Turn.line(row, List.of(result)));
            }
        }
        System.out.print(HEADING);
        results.forEach((row, turns) -> System.out.println(Turn.line(row, turns)));
    }

    private Turn takeTurns(Row row, boolean isForwards, Span synodTime, Span postgresTime)
            throws SQLException, InterruptedException {
        triple++;
        // Synod runs in the middle, next to both of the trials that it is compared with.
        Trial first = ofPostgres(row, !isForwards, postgresTime);
        Trial middle = ofSynod(row, synodTime);
        Trial last = ofPostgres(row, isForwards, postgresTime);
        return isForwards ? new Turn(middle, first, last) : new Turn(middle, last, first);
    }

    private Trial ofSynod(Row row, Span time) throws SQLException, InterruptedException {
        Aggregates first = new SynodAggregates(connection, synod::fold);
        if (row != Row.AGGREGATE_TWO) {
            return trial(synod, List.of(first), row, time);
        }
        // On UDP even an idle connection is sent the log, so the second one lasts only for this trial.
        try (Synod second = plan.connect()) {
            return trial(synod, List.of(first, new SynodAggregates(second, synod::fold)), row, time);
        }
    }

    private Trial ofPostgres(Row row, boolean isCached, Span time) throws SQLException, InterruptedException {
        Supplier<Aggregates> application = () -> isCached ? new CachedAggregates(database, cached::fold)
                : new PlainAggregates(database, plain::fold);
        return trial(isCached ? cached : plain,
                Stream.generate(application).limit(row == Row.AGGREGATE_TWO ? 2 : 1).toList(), row, time);
    }

    private Trial trial(CheckedStore store, List<Aggregates> applications, Row row, Span time)
            throws SQLException, InterruptedException {
        trials++;
        String prefix = "kept" + trials + "-";
        int streams = row == Row.AGGREGATE_LONG ? 1 : Math.ceilDiv(plan.streams(), STREAMS_DIVISOR);
        store.fill(prefix, streams, true);
        if (row == Row.AGGREGATE_LONG) {
            store.lengthen(prefix + 0, LONG_EVENTS);
        }
        warm(store, applications, prefix, streams);
        database.awaitStandbys();
        // The garbage of the preparation would otherwise be collected during the trial.
        System.gc();
        long seed = triple << Integer.SIZE;
        Trial trial = Trial.run(row.callers, time, Long.MAX_VALUE, (caller, number, done) -> {
            long stream = row.streams == Row.Streams.HOT ? done / Row.HOT_EVENTS % streams
                    : new SplittableRandom(seed + number).nextInt(streams);
            return store.command(applications.get(caller % applications.size()), caller, prefix + stream);
        });
        store.audit();
        return trial;
    }

    private static void warm(CheckedStore store, List<Aggregates> applications, String prefix, int streams)
            throws InterruptedException {
        Trial.onThreads(Row.CALLERS_MAX, caller -> {
            for (int stream = caller; stream < streams; stream += Row.CALLERS_MAX) {
                for (Aggregates application : applications) {
                    application.warm(caller, prefix + stream);
                }
                // In the long run only the last writer has a stream's present state, so the trial begins that way.
                if (applications.size() > 1) {
                    store.command(applications.get(stream % applications.size()), caller, prefix + stream);
                }
            }
        });
    }
}
