package io.synod.benchmarks.events;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;

/**
 * PostgreSQL as an event store: one table, in which a unique index on stream and version decides conflicts. Each caller
 * has a connection with prepared statements, and each statement commits by itself in one round trip.
 */
final class PostgresStore implements EventStore, EventTable, AutoCloseable {

    private static final int REPLAY_FETCH_ROWS = 10_000;
    private static final Duration STANDBYS_WAIT_MAX = Duration.ofMinutes(5);
    /**
     * Inserts further events only if the first one wins. A violated index would do the same, but the server would abort
     * a transaction and log an error for each conflict.
     */
    private static final String INSERT_SEVERAL = """
            with won as (insert into events (stream, version, data) values (?, ?, ?) on conflict do nothing
                returning stream, version)
            insert into events (stream, version, data) select stream, version + number, data
                from won, unnest(?::bytea[]) with ordinality as further (data, number)
            """;

    /** The updates of one stream that are under way. They take turns, and each leaves its history to the next. */
    private static final class Updates {
        final ReentrantLock turn = new ReentrantLock(true);
        final List<byte[]> history = new ArrayList<>();
        int callers;
    }

    private final List<Connection> connections = new ArrayList<>();
    private final List<PreparedStatement> selects = new ArrayList<>();
    private final List<PreparedStatement> inserts = new ArrayList<>();
    private final List<PreparedStatement> insertsOfSeveral = new ArrayList<>();
    private final Map<String, Updates> updating = new ConcurrentHashMap<>();
    private final Connection upkeep;
    private final Connection replays;

    /** Connects to an empty database, and creates the table. */
    PostgresStore(String url) throws SQLException {
        upkeep = connect(url);
        awaitStandbys();
        execute(upkeep, "create table events (position bigserial primary key, stream text, version int, data bytea,"
                + " unique (stream, version))");
        for (int caller = 0; caller < Row.CALLERS_MAX; caller++) {
            Connection own = connect(url);
            selects.add(own.prepareStatement(
                    "select position, data from events where stream = ? and version >= ? order by version"));
            inserts.add(own.prepareStatement(
                    "insert into events (stream, version, data) values (?, ?, ?) on conflict do nothing"));
            insertsOfSeveral.add(own.prepareStatement(INSERT_SEVERAL));
            // The planner might otherwise plan each read anew, since the bound on the version changes its estimate.
            execute(own, "set plan_cache_mode = force_generic_plan");
        }
        // Rows come in binary from the first replay on. The driver fetches in portions only within a transaction.
        replays = connect(url + "&prepareThreshold=-1");
        execute(replays, "set enable_sort = off");
        replays.setAutoCommit(false);
    }

    private Connection connect(String url) throws SQLException {
        connections.add(DriverManager.getConnection(url));
        return connections.getLast();
    }

    static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public List<byte[]> read(int caller, String stream) throws SQLException {
        return select(caller, stream, 0);
    }

    private void fetchNew(int caller, String stream, List<byte[]> history) throws SQLException {
        history.addAll(select(caller, stream, history.size()));
    }

    @Override
    public List<byte[]> select(int caller, String stream, int version) throws SQLException {
        List<byte[]> events = new ArrayList<>();
        PreparedStatement select = selects.get(caller);
        select.setString(1, stream);
        select.setInt(2, version);
        try (ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
                events.add(rows.getBytes(2));
            }
        }
        return events;
    }

    @Override
    public boolean insert(int caller, String stream, int version, List<byte[]> events) throws SQLException {
        PreparedStatement insert = (events.size() == 1 ? inserts : insertsOfSeveral).get(caller);
        insert.setString(1, stream);
        insert.setInt(2, version);
        insert.setBytes(3, events.getFirst());
        if (events.size() > 1) {
            insert.setObject(4, events.subList(1, events.size()).toArray(byte[][]::new));
        }
        return insert.executeUpdate() > 0;
    }

    @Override
    public boolean tryAppend(int caller, String stream, Decision decision) throws SQLException {
        return tryInsert(caller, stream, read(caller, stream), decision);
    }

    /** Adds the event to the history too, if it was written. */
    private boolean tryInsert(int caller, String stream, List<byte[]> history, Decision decision) throws SQLException {
        byte[] event = decision.decide(history);
        if (!insert(caller, stream, history.size(), List.of(event))) {
            return false;
        }
        history.add(event);
        return true;
    }

    @Override
    public void update(int caller, String stream, Decision decision) throws SQLException {
        Updates updates = updating.compute(stream, (_, present) -> {
            Updates joined = present == null ? new Updates() : present;
            joined.callers++;
            return joined;
        });
        updates.turn.lock();
        try {
            if (updates.history.isEmpty()) {
                fetchNew(caller, stream, updates.history);
            }
            while (!tryInsert(caller, stream, updates.history, decision)) {
                fetchNew(caller, stream, updates.history);
            }
        } finally {
            updates.turn.unlock();
            updating.computeIfPresent(stream, (_, left) -> --left.callers == 0 ? null : left);
        }
    }

    /** Creates the index that has just the events of a prefix, in order. Drop it before inserts are measured. */
    void createPrefixIndex(String prefix) throws SQLException {
        execute(upkeep, "create index of_prefix on events (position) where " + hasPrefix(prefix));
    }

    void dropPrefixIndex() throws SQLException {
        execute(upkeep, "drop index of_prefix");
    }

    /** The planner matches a partial index only with a literal. */
    private static String hasPrefix(String prefix) {
        return "stream like '" + prefix + "%'";
    }

    @Override
    public void replay(String prefix, int count, BiConsumer<String, byte[]> consumer) throws SQLException {
        try (PreparedStatement select = replays.prepareStatement("select position, stream, data from events where "
                + hasPrefix(prefix) + " order by position limit " + count)) {
            select.setFetchSize(REPLAY_FETCH_ROWS);
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    consumer.accept(rows.getString(2), rows.getBytes(3));
                }
            }
        }
        replays.commit();
    }

    @Override
    public void load(List<Event> events, int batchMax) throws SQLException {
        try (PreparedStatement insert = upkeep.prepareStatement(
                "insert into events (stream, version, data) select * from unnest(?::text[], ?::int[], ?::bytea[])")) {
            insert.setObject(1, events.stream().map(Event::stream).toArray(String[]::new));
            insert.setObject(2, events.stream().mapToInt(Event::version).toArray());
            insert.setObject(3, events.stream().map(event -> event.data().array()).toArray(byte[][]::new));
            insert.executeUpdate();
        }
    }

    /** Does now what autovacuum would do during a later turn, perhaps one of Synod. */
    void vacuum() throws SQLException {
        execute(upkeep, "vacuum analyze events");
    }

    /** Writes all changed pages, so that no read has to write one first. */
    void checkpoint() throws SQLException {
        execute(upkeep, "checkpoint");
    }

    /** Waits until both standbys count for commits, and have applied all that is committed. */
    void awaitStandbys() throws SQLException {
        long deadlineNanos = System.nanoTime() + STANDBYS_WAIT_MAX.toNanos();
        while (System.nanoTime() - deadlineNanos < 0) {
            try (Statement statement = upkeep.createStatement();
                    ResultSet current = statement.executeQuery("select count(*), pg_sleep(0.02) from"
                            + " pg_stat_replication where sync_state = 'quorum'"
                            + " and replay_lsn >= pg_current_wal_flush_lsn()")) {
                if (current.next() && current.getInt(1) == PostgresServers.STANDBYS) {
                    return;
                }
            }
        }
        throw new SQLException("the standbys of PostgreSQL do not catch up with the primary");
    }

    @Override
    public void close() throws SQLException {
        for (Connection connection : connections) {
            connection.close();
        }
    }
}
