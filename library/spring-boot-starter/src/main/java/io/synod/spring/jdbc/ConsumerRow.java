package io.synod.spring.jdbc;

import io.synod.ConsumerClaim;
import io.synod.Position;
import io.synod.SynodException;
import io.synod.spring.container.Cursor;
import io.synod.spring.container.PositionStore;
import io.synod.spring.container.ResetHook;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.log.LogAccessor;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** One consumer's row in the table {@code synod_consumers}. Thread-safe. */
public final class ConsumerRow implements PositionStore {

    /**
     * The columns of the row.
     *
     * @param generation 0 in a new row
     * @param retried the parked value that was applied last, and that the log may still list as parked
     */
    record State(@Nullable Position next, long epoch, long generation, @Nullable Position retried) {}

    private static final String DDL = """
            CREATE TABLE synod_consumers (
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
            SELECT pg_terminate_backend(a.pid) FROM pg_stat_activity a JOIN synod_consumers c ON a.backend_xid = c.xmax
            WHERE c.consumer = ? AND c.epoch <= ?""";

    private static final LogAccessor logger = new LogAccessor(ConsumerRow.class);
    private static final int LOCK_SECONDS = 1;
    private static final int STATEMENT_SECONDS = 10;

    private final String consumer;
    private final DataSource dataSource;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transactions;
    private final Supplier<String> logId;

    /** Is true once a commit of this process has turned out to be lost. */
    volatile boolean hasLostCommit;

    /** The supplier {@code logId} asks the cluster for the id of its log. */
    public ConsumerRow(String consumer, DataSource dataSource, TransactionTemplate transactions,
            Supplier<String> logId) {
        this.consumer = consumer;
        this.dataSource = dataSource;
        this.jdbc = new JdbcTemplate(dataSource);
        this.transactions = transactions;
        this.logId = logId;
    }

    @Override
    public Cursor cursor(ConsumerClaim<byte[]> claim, ResetHook hook) {
        return new RowCursor(this, claim, hook, logId);
    }

    @Override
    public Progress progress() {
        State state = read();
        return state == null ? new Progress(null, 0) : new Progress(state.next(), state.generation());
    }

    @Override
    public void forget(Runnable work) {
        transactions.executeWithoutResult(status -> {
            jdbc.update("DELETE FROM synod_consumers WHERE consumer = ?", consumer);
            work.run();
        });
    }

    @Nullable
    State read() {
        return read(jdbc);
    }

    private @Nullable State read(JdbcTemplate through) {
        List<State> rows = through.query("SELECT log_id, next_instance, next_index, epoch, generation, retried"
                + " FROM synod_consumers WHERE consumer = ?", (row, number) -> {
                    String log = row.getString(1);
                    String retried = row.getString(6);
                    return new State(log == null ? null : new Position(log, row.getLong(2), row.getInt(3)),
                            row.getLong(4), row.getLong(5), retried == null ? null : Position.parse(retried));
                }, consumer);
        return rows.isEmpty() ? null : rows.getFirst();
    }

    /**
     * Raises the row's epoch, and returns the row. The update waits for the row's lock, so no earlier transaction can
     * commit afterwards. Each statement commits by itself, so a process that pauses here holds no lock.
     */
    State fence(long epoch) {
        try (Connection connection = dataSource.getConnection()) {
            boolean wasAutoCommit = connection.getAutoCommit();
            connection.setAutoCommit(true);
            try {
                JdbcTemplate own = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
                own.setQueryTimeout(STATEMENT_SECONDS);
                createIfMissing(own);
                raise(own, epoch, "PostgreSQL".equals(connection.getMetaData().getDatabaseProductName()));
                return Objects.requireNonNull(read(own), "the row in synod_consumers was deleted");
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
                own.update("INSERT INTO synod_consumers (consumer, next_instance, next_index, epoch, generation)"
                        + " VALUES (?, 0, 0, 0, 0)", consumer);
            } catch (DuplicateKeyException e) {
                logger.debug(e, "a former owner has inserted the row meanwhile");
            }
        }
    }

    private @Nullable State createTable(JdbcTemplate own) {
        try {
            own.execute(DDL);
            return null;
        } catch (DataAccessException uncreated) {
            // Another listener may have been quicker.
            try {
                return read(own);
            } catch (DataAccessException unread) {
                throw new SynodException("the table synod_consumers can be neither read nor created ("
                        + uncreated.getMostSpecificCause().getMessage() + "); it needs: " + DDL, unread);
            }
        }
    }

    private void raise(JdbcTemplate own, long epoch, boolean isPostgres) {
        String raise = "UPDATE synod_consumers SET epoch = ? WHERE consumer = ? AND epoch <= ?";
        if (isPostgres) {
            try {
                own.setQueryTimeout(LOCK_SECONDS);
                own.update(raise, epoch, consumer, epoch);
                return;
            } catch (DataAccessException e) {
                // The caller has the lease, so the lock is that of a paused owner, or of a connection that has broken.
                if (!own.queryForList(END_BLOCKER, consumer, epoch).isEmpty()) {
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
    boolean change(State from, State to, Runnable work) {
        return Objects.equals(true, transactions.execute(status -> {
            if (!TransactionSynchronizationManager.hasResource(dataSource)) {
                throw new IllegalStateException("the transaction manager does not share its connection with JDBC, so"
                        + " the position cannot be stored in the handler's transaction; give it a JpaDialect");
            }
            boolean isUpdated = update(from, to);
            if (isUpdated) {
                work.run();
                // Otherwise the transaction would be rolled back without an exception.
                if (status.isRollbackOnly()) {
                    throw new IllegalStateException("the handler has marked its transaction for rollback");
                }
            }
            return isUpdated;
        }));
    }

    private boolean update(State from, State to) {
        Position former = from.next();
        Position next = to.next();
        return jdbc.update("UPDATE synod_consumers SET log_id = ?, next_instance = ?, next_index = ?, generation = ?,"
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
