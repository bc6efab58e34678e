package bookings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpStatus;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.web.context.WebApplicationContext;

/** The calls of the README, at the application with its own properties. */
@Timeout(120)
@Tag("slow")
class BookingsServerTests {

    @TempDir
    private Path directory;

    private ConfigurableApplicationContext start() {
        return BookingsServer.application().run("--server.port=0", "--server.address=127.0.0.1",
                "--synod.embedded.directory=" + directory, "--logging.level.root=warn",
                "--spring.main.banner-mode=off");
    }

    private static MvcTestResult book(MockMvcTester http) {
        return http.put().uri("/shows/tosca/seats/7,8?guest=ann&cents=4500").header("Idempotency-Key", "order-1")
                .exchange();
    }

    @Test
    void bookingsAndTakingsOutliveARestart() {
        try (ConfigurableApplicationContext context = start()) {
            MockMvcTester http = MockMvcTester.from((WebApplicationContext) context);
            MvcTestResult booked = book(http);
            assertThat(booked).hasStatus(HttpStatus.NO_CONTENT);
            MvcTestResult cancelled = http.delete().uri("/shows/tosca/seats/7?guest=ann").exchange();
            assertThat(cancelled).hasStatus(HttpStatus.NO_CONTENT);
            assertThat(book(http).getResponse().getHeader("Written-At")).isNotNull()
                    .isEqualTo(booked.getResponse().getHeader("Written-At"));
            assertThat(http.get().uri("/shows/tosca/takings?after=" + cancelled.getResponse().getHeader("Written-At")))
                    .bodyJson().extractingPath("$.cancelled").isEqualTo(1);
            assertThat(http.get().uri("/shows/tosca/takings?after=soon")).hasStatus(HttpStatus.BAD_REQUEST);
        }
        try (ConfigurableApplicationContext context = start()) {
            MockMvcTester http = MockMvcTester.from((WebApplicationContext) context);
            assertThat(http.put().uri("/shows/tosca/seats/8,9?guest=bob&cents=4500")).hasStatus(HttpStatus.CONFLICT);
            assertThat(http.get().uri("/guests/*")).hasStatus(HttpStatus.BAD_REQUEST);
            assertThat(http.get().uri("/guests/ann")).bodyJson().extractingPath("$[*].type").asArray()
                    .containsExactly("Booked", "Booked", "Cancelled");
            await().untilAsserted(() -> assertThat(http.get().uri("/shows/tosca/takings"))
                    .hasBodyTextEqualTo("{\"type\":\"Counted\",\"sold\":1,\"cancelled\":1,\"cents\":4500}"));
        }
    }
}
