package io.synod.spring.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Executor;
import javax.sql.DataSource;
import org.springframework.core.log.LogAccessor;
import org.springframework.jdbc.datasource.DataSourceUtils;

/**
 * Undoes the writes of a failed attempt in the only database that a listener is wired to, if the listener's row is in
 * another one. A crash between the two commits still repeats them. The listener's thread uses it.
 */
public final class SecondDatabase implements Executor {

    private static final LogAccessor logger = new LogAccessor(SecondDatabase.class);
    /** SQL's class of errors for a statement that cannot run in a transaction, or in one that has failed. */
    private static final String TRANSACTION_STATE = "25";

    private final String consumer;
    private final DataSource source;
    private volatile boolean needsAutoCommit;

    public SecondDatabase(String consumer, DataSource source) {
        this.consumer = consumer;
        this.source = source;
    }

    /** Must be called in the listener's transaction, during which Spring gives the handler the same connection. */
    @Override
    public void execute(Runnable handler) {
        if (needsAutoCommit || !ranInTransaction(handler)) {
            handler.run();
        }
    }

    private boolean ranInTransaction(Runnable handler) {
        Connection connection = DataSourceUtils.getConnection(source);
        try {
            return connection.getAutoCommit() && connection.getMetaData().supportsSavepoints()
                    && attempt(connection, handler);
        } catch (SQLException e) {
            throw new IllegalStateException("the transaction in the listener's second database has failed: " + e, e);
        } finally {
            DataSourceUtils.releaseConnection(connection, source);
        }
    }

    private boolean attempt(Connection connection, Runnable handler) throws SQLException {
        connection.setAutoCommit(false);
        try {
            handler.run();
            // After a failure that the handler has caught, PostgreSQL would roll back and report a commit.
            connection.setSavepoint();
            connection.commit();
            return true;
        } catch (SQLException | RuntimeException e) {
            if (!isCausedByTransaction(e)) {
                throw e;
            }
            needsAutoCommit = true;
            logger.warn("the listener '" + consumer + "' commits each statement by itself from now on: " + e);
            return false;
        } finally {
            if (!connection.isClosed()) {
                connection.rollback();
                connection.setAutoCommit(true);
            }
        }
    }

    private static boolean isCausedByTransaction(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof SQLException sql ? String.valueOf(sql.getSQLState()).startsWith(TRANSACTION_STATE)
                : cause != null && isCausedByTransaction(cause);
    }
}
