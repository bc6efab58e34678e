package bookings;

import bookings.Event.Booked;
import bookings.Event.Cancelled;
import io.synod.Aggregate;
import io.synod.Append;
import io.synod.History;
import io.synod.Log;
import io.synod.Position;
import io.synod.StreamEntry;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Books seats. Each call decides on the streams of its seats, and appends its events on the condition that those
 * streams are unchanged. So any number of processes may sell the same seats. A call that repeats the key of a written
 * call gets that call's position, whatever has become of the seats since. The key may be null. Thread-safe.
 */
final class BoxOffice {

    /** One read takes at most so many names of streams. */
    static final int SEATS_MAX = 16;

    private final Log<Event> log;
    private final Aggregate<Seat, Event> singleSeats;

    BoxOffice(Log<Event> log) {
        this.log = log;
        this.singleSeats = log.aggregateFrom(() -> Seat.free(false), (seat, event) -> seat.after(event.value()))
                .ifErasedFrom(() -> Seat.free(true));
    }

    /** @param hasErased the erasure of a guest also takes the guest's bookings out of the streams of their seats */
    private record Seat(Optional<Booked> booking, boolean hasErased) {

        static Seat free(boolean hasErased) {
            return new Seat(Optional.empty(), hasErased);
        }

        Seat after(Event event) {
            return event instanceof Booked booked ? new Seat(Optional.of(booked), hasErased) : free(hasErased);
        }

        /** Returns the guest's booking, or nothing if the seat is free. */
        Optional<Booked> bookingOf(String guest) {
            if (booking.isPresent() && !booking.get().guest().equals(guest)) {
                throw new TakenException(booking.get());
            }
            if (booking.isEmpty() && hasErased) {
                throw new TakenException("a seat has an erased event, so it may belong to another guest");
            }
            return booking;
        }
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
    Optional<Position> book(String show, SortedSet<Integer> seats, String guest, long cents, @Nullable String key) {
        if (seats.isEmpty() || seats.size() > SEATS_MAX || seats.first() < 1 || cents < 0) {
            throw new IllegalArgumentException(
                    "a booking has 1 to " + SEATS_MAX + " seats, which count from 1, and a price from 0");
        }
        String ofGuest = Streams.guest(guest);
        String[] streams = seats.stream().map(seat -> Streams.seat(show, seat)).toArray(String[]::new);
        if (streams.length == 1) {
            return singleSeats.update(streams[0], key, seat -> seat.bookingOf(guest).isPresent() ? Append.empty()
                    : Append.of(new Booked(show, seats.first(), guest, cents)).to(streams[0], ofGuest));
        }
        // An aggregate has one stream, so a decision on several reads them.
        return log.stream(streams).update(key, history -> {
            Append<Event> append = Append.empty();
            for (int seat : seats) {
                if (seatIn(history, Streams.seat(show, seat)).bookingOf(guest).isEmpty()) {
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
    Optional<Position> cancel(String show, int seat, String guest, @Nullable String key) {
        String stream = Streams.seat(show, seat);
        return singleSeats.update(stream, key, state -> state.bookingOf(guest)
                .map(booking -> Append.<Event>of(new Cancelled(show, seat, guest, booking.cents()))
                        .to(stream, Streams.guest(guest)))
                .orElseGet(Append::empty));
    }

    /** Returns all that a guest has booked and cancelled, the oldest first. */
    List<Event> eventsOf(String guest) {
        return log.stream(Streams.guest(guest)).read().values();
    }

    private static Seat seatIn(History<Event> history, String stream) {
        Seat seat = Seat.free(history.hasErased());
        for (StreamEntry<Event> entry : history.entries()) {
            seat = entry.streams().contains(stream) ? seat.after(entry.value()) : seat;
        }
        return seat;
    }
}
