package bookings;

import io.synod.Log;
import io.synod.Synod;
import io.synod.spring.JacksonCodec;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import tools.jackson.databind.json.JsonMapper;

/** A box office whose only state is the events in the log. */
@SpringBootApplication(proxyBeanMethods = false)
public class BookingsServer {

    public static void main(String[] arguments) {
        application().run(arguments);
    }

    /** Returns the application, which keeps the log in its own process unless it is given a cluster. */
    static SpringApplication application() {
        SpringApplication application = new SpringApplication(BookingsServer.class);
        application.addInitializers(context -> {
            ConfigurableEnvironment environment = context.getEnvironment();
            if (!environment.containsProperty("synod.url") && !environment.containsProperty("synod.cluster-file")) {
                environment.getPropertySources().addLast(
                        new MapPropertySource("embedded", Map.of("synod.embedded.directory", "bookings-data")));
            }
        });
        return application;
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
