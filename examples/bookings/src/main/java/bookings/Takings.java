package bookings;

import bookings.Event.Booked;
import bookings.Event.Cancelled;
import bookings.Event.Counted;
import io.synod.Position;
import io.synod.spring.listener.SynodErasure;
import io.synod.spring.listener.SynodListener;
import io.synod.spring.listener.SynodReset;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/**
 * A projection: the table {@code sales} has one row for each event of a seat. The starter stores its progress in the
 * same transaction as the rows, so each event counts once, however many processes run and whenever they crash.
 */
@Component
class Takings {

    static final String CONSUMER = "${bookings.consumer:sales}";

    private final JdbcTemplate jdbc;

    Takings(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @SynodListener(consumer = CONSUMER, streams = Streams.ALL_SEATS, lease = "${bookings.lease:10s}")
    void on(List<Event> events) {
        jdbc.batchUpdate("insert into sales (show, seat, sold, cents) values (?, ?, ?, ?)",
                events.stream().map(Takings::rowOf).toList());
    }

    @SynodReset
    void clear() {
        jdbc.update("delete from sales");
    }

    @SynodErasure
    void erase(String stream, Position before) {
        // The table names no guest, so it has nothing to erase.
    }

    private static Object[] rowOf(Event event) {
        return switch (event) {
            case Booked booked -> new Object[] {booked.show(), booked.seat(), 1, booked.cents()};
            case Cancelled cancelled -> new Object[] {cancelled.show(), cancelled.seat(), -1, -cancelled.cents()};
            case Counted counted -> throw new IllegalStateException(counted + " is in the stream of a seat");
        };
    }

    /** Returns the takings of a show as far as they are in the table, which is a moment behind the bookings. */
    Counted of(String show) {
        return jdbc.queryForObject(
                "select sum(sold), count(*) filter (where sold < 0), sum(cents) from sales where show = ?",
                (row, number) -> new Counted(row.getInt(1), row.getInt(2), row.getLong(3)), Streams.show(show));
    }
}
