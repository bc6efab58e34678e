package bookings;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/** What this service writes to the log. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
@JsonSubTypes({@JsonSubTypes.Type(Event.Booked.class), @JsonSubTypes.Type(Event.Cancelled.class),
        @JsonSubTypes.Type(Event.Counted.class)})
sealed interface Event {

    /** A guest has got a seat. It belongs to the streams {@code seat/SHOW/SEAT} and {@code guest/GUEST}. */
    record Booked(String show, int seat, String guest, long cents) implements Event {}

    /** A guest has given a seat back, and gets the price. It belongs to the same streams as the booking. */
    record Cancelled(String show, int seat, String guest, long cents) implements Event {}

    /** The takings of a show, after one more booking or cancellation. It belongs to the stream {@code takings/SHOW}. */
    record Counted(int sold, int cancelled, long cents) implements Event {}
}
