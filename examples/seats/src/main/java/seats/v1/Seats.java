package seats.v1;

import io.synod.Command;
import io.synod.CommandContext;
import io.synod.Query;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The first version of the seats of a hall. */
public interface Seats {

    /** Who has a seat. It is also the event that the seat was booked. */
    record Booking(int seat, String user) {}

    /** Holds a free seat for ten minutes, and returns whether it was free. */
    @Command
    boolean hold(int seat, String user);

    /** Frees a seat that is held. */
    @Command
    void release(int seat);

    /** Books a seat, and returns whether this user held it. */
    @Command
    boolean book(Booking booking);

    /** Returns the bookings, by their seats. */
    @Query
    List<Booking> bookings();

    /** The object itself. */
    final class InMemory implements Seats {

        private final Map<Integer, String> holds = new TreeMap<>();
        private final Map<Integer, Booking> bookings = new TreeMap<>();

        @Override
        public boolean hold(int seat, String user) {
            if (bookings.containsKey(seat) || holds.putIfAbsent(seat, user) != null) {
                return false;
            }
            CommandContext.setTimer("hold " + seat, Duration.ofMinutes(10), Seats.class, seats -> seats.release(seat));
            return true;
        }

        @Override
        public void release(int seat) {
            holds.remove(seat);
            CommandContext.cancelTimer("hold " + seat);
        }

        @Override
        public boolean book(Booking booking) {
            if (!booking.user().equals(holds.get(booking.seat()))) {
                return false;
            }
            release(booking.seat());
            bookings.put(booking.seat(), booking);
            CommandContext.emit(booking);
            return true;
        }

        @Override
        public List<Booking> bookings() {
            return List.copyOf(bookings.values());
        }
    }
}
