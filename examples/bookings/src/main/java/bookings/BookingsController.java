package bookings;

import io.synod.DeniedException;
import io.synod.Position;
import io.synod.RefusedException;
import io.synod.RepeatedCommandException;
import io.synod.SynodException;
import io.synod.spring.listener.SynodListeners;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
class BookingsController {

    private static final Duration PROJECTION_WAIT = Duration.ofSeconds(15);

    private final BoxOffice office;
    private final Takings takings;
    private final SynodListeners listeners;
    private final String consumer;

    BookingsController(BoxOffice office, Takings takings, SynodListeners listeners,
            @Value(Takings.CONSUMER) String consumer) {
        this.office = office;
        this.takings = takings;
        this.listeners = listeners;
        this.consumer = consumer;
    }

    @PutMapping("/shows/{show}/seats/{seats}")
    ResponseEntity<Void> book(@PathVariable String show, @PathVariable int[] seats, @RequestParam String guest,
            @RequestParam int cents, @RequestHeader("Idempotency-Key") Optional<String> key) {
        return done(office.book(show, new TreeSet<>(Arrays.stream(seats).boxed().toList()), guest, cents,
                key.orElse(null)));
    }

    @DeleteMapping("/shows/{show}/seats/{seat}")
    ResponseEntity<Void> cancel(@PathVariable String show, @PathVariable int seat, @RequestParam String guest,
            @RequestHeader("Idempotency-Key") Optional<String> key) {
        return done(office.cancel(show, seat, guest, key.orElse(null)));
    }

    private static ResponseEntity<Void> done(Optional<Position> written) {
        return ResponseEntity.noContent()
                .headers(headers -> written.ifPresent(at -> headers.set("Written-At", at.toString()))).build();
    }

    /** @param after the header {@code Written-At} of a write that the answer must include */
    @GetMapping("/shows/{show}/takings")
    Event.Counted takings(@PathVariable String show, @RequestParam Optional<String> after) {
        if (after.isPresent() && !listeners.await(consumer, Position.parse(after.get()), PROJECTION_WAIT)) {
            throw new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE, "the takings lack that write so far");
        }
        return takings.of(show);
    }

    @GetMapping("/guests/{guest}")
    List<Event> events(@PathVariable String guest) {
        return office.eventsOf(guest);
    }

    @ExceptionHandler
    ProblemDetail taken(BoxOffice.TakenException taken) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, taken.getMessage());
    }

    @ExceptionHandler
    ProblemDetail behind(ResponseStatusException behind) {
        return behind.getBody();
    }

    @ExceptionHandler
    ProblemDetail wrong(IllegalArgumentException wrong) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, wrong.getMessage());
    }

    /** The first request was written, and an erasure has hidden its position. */
    @ExceptionHandler
    ResponseEntity<Void> repeated(RepeatedCommandException repeat) {
        return done(repeat.position());
    }

    /** 503: certainly not done. 504: nobody knows. Either way the call may be repeated. */
    @ExceptionHandler
    ProblemDetail unavailable(SynodException failure) {
        if (failure instanceof RefusedException refused
                && refused.reason() == RefusedException.Reason.KEY_OF_ANOTHER_VALUE) {
            return ProblemDetail.forStatusAndDetail(HttpStatus.UNPROCESSABLE_CONTENT, failure.getMessage());
        }
        HttpStatus status = failure instanceof RefusedException || failure instanceof DeniedException
                ? HttpStatus.SERVICE_UNAVAILABLE
                : HttpStatus.GATEWAY_TIMEOUT;
        return ProblemDetail.forStatusAndDetail(status, failure.getMessage());
    }
}
