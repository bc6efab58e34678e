package io.synod.spring.jdbc;

import io.synod.Position;
import io.synod.SynodException;
import io.synod.spring.container.Positions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.log.LogAccessor;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** One consumer's row in the table of positions. Thread-safe. */
final class ConsumerRow {

    /**
     * The columns of the row.
     *
     * @param generation 0 in a new row
     * @param retried the parked value that was applied last, and that the log may still list as parked
     */
    record State(@Nullable Position next, long epoch, long generation, @Nullable Position retried) {

        /** A position of another log says nothing about this row. */
        boolean isShortOf(@Nullable Position end) {
            return end != null && (next == null || next.log().equals(end.log()) && Positions.isBefore(next, end));
        }
    }

    static final String TABLE_DEFAULT = "synod_consumers";

    /** The SQL states of a table that does not exist, in the usual databases. */
    private static final List<String> MISSING = List.of("42P01", "42S02", "42S04", "42X05", "42704", "42000", "S0002");

    private static final String DDL = """
            CREATE TABLE %s (
                consumer      VARCHAR(255) NOT NULL PRIMARY KEY,
                log_id        VARCHAR(16),
                next_instance BIGINT NOT NULL,
                next_index    INTEGER NOT NULL,
                epoch         BIGINT NOT NULL,
                generation    BIGINT NOT NULL,
                retried       VARCHAR(64)
            )""";

    /** A row's {@code xmax} is the transaction that is updating the row. */
    private static final String END_BLOCKER = """
            SELECT pg_terminate_backend(a.pid) FROM pg_stat_activity a JOIN {table} c ON a.backend_xid = c.xmax
            WHERE c.consumer = ? AND c.epoch <= ?""";

    private static final LogAccessor logger = new LogAccessor(ConsumerRow.class);
    private static final int LOCK_SECONDS = 1;
    private static final int STATEMENT_SECONDS = 10;

    final String table;
    /** Its statements are a part of the thread's transaction. */
    final JdbcTemplate jdbc;
    private final String consumer;
    private final DataSource dataSource;
    private final TransactionTemplate transactions;

    /** Is true once a commit of this process has turned out to be lost. */
    volatile boolean hasLostCommit;

    ConsumerRow(String consumer, String table, DataSource dataSource, TransactionTemplate transactions) {
        this.consumer = consumer;
        this.table = table;
        this.dataSource = dataSource;
        this.jdbc = new JdbcTemplate(dataSource);
        this.transactions = transactions;
    }

    ConsumerRow inDefaultTable() {
        return new ConsumerRow(consumer, TABLE_DEFAULT, dataSource, transactions);
    }

    /** Returns null if the row or its table is missing. Call it outside a transaction. */
    @Nullable
    State find() {
        try {
            return read();
        } catch (DataAccessException e) {
            if (e.getCause() instanceof SQLException cause && MISSING.contains(String.valueOf(cause.getSQLState()))) {
                return null;
            }
            throw e;
        }
    }

    /** Works as {@link #find} does, also on a database that has no SQL state of its own for a missing table. */
    @Nullable
    State findIfReadable() {
        try {
            return alone(own -> Optional.ofNullable(read(own))).orElse(null);
        } catch (TransientDataAccessException | DataAccessResourceFailureException e) {
            throw e;
        } catch (DataAccessException e) {
            return null;
        }
    }

    void delete(Runnable work) {
        transactions.executeWithoutResult(status -> {
            jdbc.update("DELETE FROM " + table + " WHERE consumer = ?", consumer);
            work.run();
        });
    }

    @Nullable
    State read() {
        return read(jdbc);
    }

    private @Nullable State read(JdbcTemplate through) {
        List<State> rows = through.query("SELECT log_id, next_instance, next_index, epoch, generation, retried"
                + " FROM " + table + " WHERE consumer = ?", (row, number) -> {
                    String log = row.getString(1);
                    String retried = row.getString(6);
                    return new State(log == null ? null : new Position(log, row.getLong(2), row.getInt(3)),
                            row.getLong(4), row.getLong(5), retried == null ? null : Position.parse(retried));
                }, consumer);
        return rows.isEmpty() ? null : rows.getFirst();
    }

    /**
     * Raises the row's epoch, and returns the row. The update waits for the row's lock, so no earlier transaction can
     * commit afterwards.
     */
    State fence(long epoch, boolean mayCreate) {
        return alone(own -> {
            if (mayCreate) {
                createIfMissing(own);
            }
            raise(own, epoch, isPostgres(own));
            return Objects.requireNonNull(read(own), "the row in " + table + " was deleted");
        });
    }

    static boolean isPostgres(JdbcTemplate through) {
        return "PostgreSQL"
                .equals(through.execute((Connection connection) -> connection.getMetaData().getDatabaseProductName()));
    }

    /** Runs statements that each commit by themselves, so a process that pauses among them holds no lock. */
    <T> T alone(Function<JdbcTemplate, T> work) {
        try (Connection connection = dataSource.getConnection()) {
            boolean wasAutoCommit = connection.getAutoCommit();
            connection.setAutoCommit(true);
            try {
                JdbcTemplate own = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
                own.setQueryTimeout(STATEMENT_SECONDS);
                return work.apply(own);
            } finally {
                if (!connection.isClosed()) {
                    connection.setAutoCommit(wasAutoCommit);
                }
            }
        } catch (SQLException e) {
            throw new CannotGetJdbcConnectionException("the database does not answer", e);
        }
    }

    private void createIfMissing(JdbcTemplate own) {
        State state;
        try {
            state = read(own);
        } catch (DataAccessException missing) {
            state = createTable(own);
        }
        if (state == null) {
            try {
                own.update("INSERT INTO " + table + " (consumer, next_instance, next_index, epoch, generation)"
                        + " VALUES (?, 0, 0, 0, 0)", consumer);
            } catch (DuplicateKeyException e) {
                logger.debug(e, "a former owner has inserted the row meanwhile");
            }
        }
    }

    private @Nullable State createTable(JdbcTemplate own) {
        try {
            own.execute(DDL.formatted(table));
            return null;
        } catch (DataAccessException uncreated) {
            // Another listener may have been quicker.
            try {
                return read(own);
            } catch (DataAccessException unread) {
                throw new SynodException("the table " + table + " can be neither read nor created ("
                        + uncreated.getMostSpecificCause().getMessage() + "); it needs: " + DDL.formatted(table),
                        unread);
            }
        }
    }

    private void raise(JdbcTemplate own, long epoch, boolean isPostgres) {
        String raise = "UPDATE " + table + " SET epoch = ? WHERE consumer = ? AND epoch <= ?";
        if (isPostgres) {
            try {
                own.setQueryTimeout(LOCK_SECONDS);
                own.update(raise, epoch, consumer, epoch);
                return;
            } catch (DataAccessException e) {
                // The caller has the lease, so the lock is that of a paused owner, or of a connection that has broken.
                if (!own.queryForList(END_BLOCKER.replace("{table}", table), consumer, epoch).isEmpty()) {
                    logger.warn("the listener '" + consumer + "' has ended the database session of a former owner");
                }
            } finally {
                own.setQueryTimeout(STATEMENT_SECONDS);
            }
        }
        own.update(raise, epoch, consumer, epoch);
    }

    /**
     * Changes the row and runs the work in one transaction. The update comes first, so a former owner runs no work, and
     * whoever holds a handler's locks also holds the lock of this row.
     *
     * @return false, with nothing done, if the row is not as expected
     */
    boolean change(State from, State to, Consumer<TransactionStatus> work) {
        return Objects.equals(true, transactions.execute(status -> {
            if (!TransactionSynchronizationManager.hasResource(dataSource)) {
                throw new IllegalStateException("the transaction manager does not share its connection with JDBC, so"
                        + " the position cannot be stored in the handler's transaction; give it a JpaDialect");
            }
            boolean isUpdated = update(from, to);
            if (isUpdated) {
                work.accept(status);
                // Otherwise the transaction would be rolled back without an exception.
                if (status.isRollbackOnly()) {
                    throw new IllegalStateException("the handler has marked its transaction for rollback");
                }
            }
            return isUpdated;
        }));
    }

    /** Returns false if the row is not as expected. Call it in the work of {@link #change}. */
    boolean update(State from, State to) {
        Position former = from.next();
        Position next = to.next();
        return jdbc.update("UPDATE " + table + " SET log_id = ?, next_instance = ?, next_index = ?, generation = ?,"
                + " retried = ? WHERE consumer = ? AND epoch = ? AND generation = ? AND next_instance = ?"
                + " AND next_index = ?", statement -> {
                    statement.setString(1, next == null ? null : next.log());
                    statement.setLong(2, next == null ? 0 : next.instance());
                    statement.setInt(3, next == null ? 0 : next.index());
                    statement.setLong(4, to.generation());
                    statement.setString(5, to.retried() == null ? null : to.retried().toString());
                    statement.setString(6, consumer);
                    statement.setLong(7, from.epoch());
                    statement.setLong(8, from.generation());
                    statement.setLong(9, former == null ? 0 : former.instance());
                    statement.setInt(10, former == null ? 0 : former.index());
                }) == 1;
    }
}
