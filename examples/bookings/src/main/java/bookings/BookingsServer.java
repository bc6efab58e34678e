package bookings;

import io.synod.Log;
import io.synod.Synod;
import io.synod.spring.JacksonCodec;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import tools.jackson.databind.json.JsonMapper;

/** A box office that keeps its events in the log, and projects them into a table. */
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
            } else if (!environment.containsProperty("spring.datasource.url")) {
                // Each process then has its own table in memory, and each table needs its own consumer.
                environment.getPropertySources().addLast(new MapPropertySource("own-table",
                        Map.of("bookings.consumer", "sales-" + hostName() + "-${server.port:8080}")));
            }
        });
        return application;
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return System.getenv().getOrDefault("HOSTNAME", "localhost");
        }
    }

    @Bean
    Log<Event> events(Synod synod, JsonMapper mapper) {
        return synod.log(JacksonCodec.events(mapper, Event.class));
    }

    @Bean
    BoxOffice boxOffice(Log<Event> events) {
        return new BoxOffice(events);
    }
}
