package seats.v2;

import io.synod.Command;
import io.synod.CommandContext;
import io.synod.Formerly;
import io.synod.Migration;
import io.synod.Query;
import io.synod.Version;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The second version: a booking may have a note and may be cancelled, and a guest has four seats at most. */
public interface Seats {

    /** Who has a seat. Bookings of the first version have no note. */
    record Booking(int seat, @Formerly("user") String guest, Optional<String> note) {}

    /** Holds a free seat for ten minutes, and returns whether it was free. */
    @Command
    boolean hold(int seat, String guest);

    /** Frees a seat that is held. */
    @Command
    void release(int seat);

    /** Books a seat, and returns whether this guest held it and may have it. */
    @Command
    boolean book(Booking booking);

    /** Frees a seat that is booked, and returns whether it was. */
    @Command
    boolean cancel(int seat);

    /** Returns the bookings, by their seats. */
    @Query
    List<Booking> bookings();

    /** Returns how many seats a guest has; 0 until this version is active. */
    @Query
    int seatsOf(String guest);

    /** The object itself. Its version waits for a call, so that a rollout can be taken back. */
    @Version(value = 2, automatic = false)
    final class InMemory implements Seats, Migration {

        private static final int SEATS_MAX = 4;

        private final Map<Integer, String> holds = new TreeMap<>();
        private final Map<Integer, Booking> bookings = new TreeMap<>();
        private final Map<String, Integer> seatsByGuest = new TreeMap<>();

        @Override
        public void migrate(int from, int to) {
            bookings.values().forEach(booking -> seatsByGuest.merge(booking.guest(), 1, Integer::sum));
        }

        @Override
        public boolean hold(int seat, String guest) {
            if (bookings.containsKey(seat) || holds.putIfAbsent(seat, guest) != null) {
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
            // Copies of the first version know no limit, so this one applies it only once they are gone.
            boolean hasEnough = CommandContext.activeVersion() >= 2 && seatsOf(booking.guest()) >= SEATS_MAX;
            if (hasEnough || !booking.guest().equals(holds.get(booking.seat()))) {
                return false;
            }
            release(booking.seat());
            bookings.put(booking.seat(), booking);
            seatsByGuest.merge(booking.guest(), 1, Integer::sum);
            CommandContext.emit(booking);
            return true;
        }

        @Override
        public boolean cancel(int seat) {
            Booking cancelled = bookings.remove(seat);
            if (cancelled != null) {
                seatsByGuest.merge(cancelled.guest(), -1, Integer::sum);
            }
            return cancelled != null;
        }

        @Override
        public List<Booking> bookings() {
            return List.copyOf(bookings.values());
        }

        @Override
        public int seatsOf(String guest) {
            return seatsByGuest.getOrDefault(guest, 0);
        }
    }
}
