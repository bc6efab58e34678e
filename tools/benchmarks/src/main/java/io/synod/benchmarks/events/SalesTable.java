package io.synod.benchmarks.events;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/** The table of {@code examples/bookings}, through one connection. For one thread. */
final class SalesTable implements AutoCloseable {

    /** This is the size of a listener's batches too. */
    private static final int BATCH = 500;
    private static final Duration WAIT_MAX = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(10);

    private final Connection connection;

    SalesTable(String url) throws SQLException {
        connection = DriverManager.getConnection(url);
    }

    static String showOf(int seat) {
        return "show-" + seat % 100;
    }

    /** Inserts the rows of the seats from 1 on, by the example's statement, with one transaction for each batch. */
    void insert(int seats) throws SQLException {
        connection.setAutoCommit(false);
        try (PreparedStatement insert =
                connection.prepareStatement("insert into sales (show, seat, sold, cents) values (?, ?, ?, ?)")) {
            for (int seat = 1; seat <= seats; seat++) {
                insert.setString(1, showOf(seat));
                insert.setInt(2, seat);
                insert.setInt(3, 1);
                insert.setLong(4, seat);
                insert.addBatch();
                if (seat % BATCH == 0 || seat == seats) {
                    insert.executeBatch();
                    connection.commit();
                }
            }
        }
        connection.setAutoCommit(true);
    }

    /** Waits until the newest row is that of a seat. */
    void awaitSeat(int seat) throws SQLException, InterruptedException {
        long deadline = System.nanoTime() + WAIT_MAX.toNanos();
        while (!newest("seat").equals(String.valueOf(seat))) {
            if (System.nanoTime() - deadline > 0) {
                throw new CommandFailure(ExitStatus.FAILED, "the projection has not reached event " + seat);
            }
            Thread.sleep(POLL);
        }
    }

    /** Returns a column of the newest row; empty if there is no row. */
    String newest(String column) throws SQLException {
        return text("select " + column + " from sales order by id desc limit 1");
    }

    void requireEachOnce(int seats) throws SQLException {
        String found = text("select count(*) || ' rows of ' || count(distinct seat) from sales");
        if (!found.equals(seats + " rows of " + seats)) {
            throw new CommandFailure(ExitStatus.FAILED, "the table has " + found + " events, and the log " + seats);
        }
    }

    void execute(String sql) throws SQLException {
        PostgresStore.execute(connection, sql);
    }

    private String text(String query) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(query)) {
            return rows.next() ? rows.getString(1) : "";
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
