package bookings;

import bookings.Event.Booked;
import bookings.Event.Cancelled;
import io.synod.Append;
import io.synod.History;
import io.synod.Log;
import io.synod.Position;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Books seats. It keeps nothing: each call reads the streams of its seats, decides, and appends its events on the
 * condition that those streams are unchanged. So any number of processes may sell the same seats. A call may be
 * repeated after an unknown outcome. Thread-safe.
 */
final class BoxOffice {

    /** One read takes at most so many names of streams. */
    static final int SEATS_MAX = 16;

    private final Log<Event> log;

    BoxOffice(Log<Event> log) {
        this.log = log;
    }

    /** Another guest has a seat. */
    static final class TakenException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        TakenException(Booked booking) {
            this("seat " + booking.seat() + " of " + booking.show() + " belongs to another guest");
        }

        TakenException(String message) {
            super(message);
        }
    }

    /**
     * Books all the seats or none. A seat that the guest has already stays as it is.
     *
     * @param cents the price of one seat
     * @return where the events were written; empty if there was nothing to write
     * @throws TakenException if another guest has one of them
     */
    Optional<Position> book(String show, SortedSet<Integer> seats, String guest, long cents) {
        if (seats.isEmpty() || seats.size() > SEATS_MAX || seats.first() < 1 || cents < 0) {
            throw new IllegalArgumentException(
                    "a booking has 1 to " + SEATS_MAX + " seats, which count from 1, and a price from 0");
        }
        String ofGuest = Streams.guest(guest);
        String[] streams = seats.stream().map(seat -> Streams.seat(show, seat)).toArray(String[]::new);
        return log.streamNamed(streams).update(history -> {
            Append<Event> append = Append.empty();
            for (int seat : seats) {
                if (bookingOf(history, seat, guest).isEmpty()) {
                    append = append.and(new Booked(show, seat, guest, cents)).to(Streams.seat(show, seat), ofGuest);
                }
            }
            return append;
        });
    }

    /**
     * Gives a seat back. A seat that is free stays so.
     *
     * @return where the event was written; empty if there was nothing to write
     * @throws TakenException if another guest has it
     */
    Optional<Position> cancel(String show, int seat, String guest) {
        String stream = Streams.seat(show, seat);
        return log.streamNamed(stream).update(history -> bookingOf(history, seat, guest)
                .map(booking -> Append.<Event>of(new Cancelled(show, seat, guest, booking.cents()))
                        .to(stream, Streams.guest(guest)))
                .orElseGet(Append::empty));
    }

    /** Returns all that a guest has booked and cancelled, the oldest first. */
    List<Event> eventsOf(String guest) {
        History<Event> history = log.streamNamed(Streams.guest(guest)).read();
        if (!history.isComplete()) {
            throw new IllegalStateException("the log has dropped events; its retention must be unlimited");
        }
        return history.values();
    }

    /** Replays the events of a seat. Returns the guest's booking of it, or nothing if it is free. */
    private static Optional<Booked> bookingOf(History<Event> history, int seat, String guest) {
        Optional<Booked> booking = Optional.empty();
        for (Event event : history.values()) {
            if (event instanceof Booked booked && booked.seat() == seat) {
                booking = Optional.of(booked);
            } else if (event instanceof Cancelled cancelled && cancelled.seat() == seat) {
                booking = Optional.empty();
            }
        }
        if (booking.isPresent() && !booking.get().guest().equals(guest)) {
            throw new TakenException(booking.get());
        }
        if (booking.isEmpty() && history.hasErased()) {
            // The erasure of a guest also takes the guest's bookings out of the streams of their seats.
            throw new TakenException("a seat has an erased event, so it may belong to another guest");
        }
        return booking;
    }
}
