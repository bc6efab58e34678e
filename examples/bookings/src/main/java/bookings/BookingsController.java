package bookings;

import io.synod.DeniedException;
import io.synod.RefusedException;
import io.synod.SynodException;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
class BookingsController {

    private final BoxOffice office;
    private final Takings takings;

    BookingsController(BoxOffice office, Takings takings) {
        this.office = office;
        this.takings = takings;
    }

    @PutMapping("/shows/{show}/seats/{seats}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void book(@PathVariable String show, @PathVariable int[] seats, @RequestParam String guest,
            @RequestParam int cents) {
        office.book(show, new TreeSet<>(Arrays.stream(seats).boxed().toList()), guest, cents);
    }

    @DeleteMapping("/shows/{show}/seats/{seat}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void cancel(@PathVariable String show, @PathVariable int seat, @RequestParam String guest) {
        office.cancel(show, seat, guest);
    }

    @GetMapping("/shows/{show}/takings")
    Event.Counted takings(@PathVariable String show) {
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
    ProblemDetail wrong(IllegalArgumentException wrong) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, wrong.getMessage());
    }

    /** 503: certainly not done. 504: nobody knows. Either way the call may be repeated. */
    @ExceptionHandler
    ProblemDetail unavailable(SynodException failure) {
        HttpStatus status = failure instanceof RefusedException || failure instanceof DeniedException
                ? HttpStatus.SERVICE_UNAVAILABLE
                : HttpStatus.GATEWAY_TIMEOUT;
        return ProblemDetail.forStatusAndDetail(status, failure.getMessage());
    }
}
