package bookings;

import com.fasterxml.jackson.annotation.JsonTypeInfo;

/** What this service writes to the log. Only the REST API needs the annotation, to name the types in its answers. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
sealed interface Event {

    /** A guest has got a seat. It belongs to the streams {@code seat/SHOW/SEAT} and {@code guest/GUEST}. */
    record Booked(String show, int seat, String guest, long cents) implements Event {}

    /** A guest has given a seat back, and gets the price. It belongs to the same streams as the booking. */
    record Cancelled(String show, int seat, String guest, long cents) implements Event {}

    /** The takings of a show. Only a log of version 0.4.0 or before has them, in the stream {@code takings/SHOW}. */
    record Counted(int sold, int cancelled, long cents) implements Event {}
}
