package bookings;

import io.synod.Log;
import io.synod.Synod;
import io.synod.spring.JacksonCodec;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.json.JsonMapper;

/** A box office whose only state is the events in the log. */
@SpringBootApplication(proxyBeanMethods = false)
public class BookingsServer {

    public static void main(String[] arguments) {
        SpringApplication.run(BookingsServer.class, arguments);
    }

    @Bean
    Log<Event> events(Synod synod, JsonMapper mapper) {
        return synod.log(JacksonCodec.of(mapper, Event.class));
    }

    @Bean
    BoxOffice boxOffice(Log<Event> events) {
        return new BoxOffice(events);
    }

    @Bean
    Takings takings(Log<Event> events) {
        return Takings.start(events);
    }
}
