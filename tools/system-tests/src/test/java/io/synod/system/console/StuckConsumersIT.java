package io.synod.system.console;

import static io.synod.system.console.ConsolePage.HEIGHT;
import static io.synod.system.console.ConsolePage.PHONE_HEIGHT;
import static io.synod.system.console.ConsolePage.PHONE_WIDTH;
import static io.synod.system.console.ConsolePage.SOON;
import static io.synod.system.console.ConsolePage.WIDTH;
import static io.synod.system.console.ConsolePage.picture;
import static io.synod.system.console.ConsolePage.says;
import static io.synod.system.console.ConsolePage.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Synod;
import io.synod.cli.SynodCommand;
import io.synod.cli.shared.ExitStatus;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
import io.synod.system.support.Await;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Tags;
import io.synod.system.support.http.Browser;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** An operator finds and unblocks consumers, at another learner than the one to which their owners report. */
@Tag(Tags.CONSOLE)
@Isolated("the page calls slow services unhealthy")
class StuckConsumersIT {

    private static final String WATCHED = "replica-0";
    private static final String OF_OWNERS = "replica-1";
    private static final String MESSAGE = "there is no seat 'F99'";
    private static final String HOSTILE = "<img src=x onerror=alert(1)>" + Character.toString(0x202E) + "W".repeat(150);

    @Test
    void aStuckConsumerShowsEverywhereAndCanBeUnblocked(@TempDir Path directory, @TempDir Path profile)
            throws InterruptedException {
        Requirement.CHROMIUM.orSkip(getClass(), Browser.isPossible());
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "2");
                Browser browser = Browser.start(profile)) {
            assertThat(run(cluster, "consumers set audit 1")).isEqualTo("'audit' reads on at 1:0\n");
            assertThat(run(cluster, "consumers set audit 2")).isEqualTo("'audit' reads on at 2:0; it was at 1:0\n");
            String value = cluster.post(OF_OWNERS, "/api/values?stream=booking-17", "F99").requireStatus(201).json()
                    .path("instance") + ":0";
            call(cluster, "reset", named("seats").put("from", value));
            ObjectNode seats = failure(cluster, "seats", "shop-1:4711/7f3a", value);
            call(cluster, "renew", seats);
            call(cluster, "park", failure(cluster, "mail", "shop-2:815/91c0", value));
            browser.open("http://127.0.0.1:" + cluster.httpPort(WATCHED) + "/", WIDTH, HEIGHT, false);
            verdict(browser, "A consumer is stuck.");
            says(browser, "#consumers", "3 attempts: com.example.NoSuchSeat: there is no seat");
            picture(browser, "consumer-stuck");
            textStaysText(cluster, browser, value);
            itShowsAmongManyThatAreFurtherBehind(cluster);
            anErasureDropsTheMessageForGood(cluster, seats);
            valuesAreSkippedAndRetried(cluster, browser, value);
            call(cluster, "claim", named("audit").put("owner", "dies").put("leaseMillis", 1_000));
            says(browser, "#verdict", "has lost its owner");
            locksAreReadable(cluster, browser);
            assertThat(browser.complaints()).isEmpty();
            aHungPeerHoldsUpNoListing(cluster);
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
    }

    private static void textStaysText(ProcessCluster cluster, Browser browser, String value) {
        call(cluster, "renew", failure(cluster, HOSTILE, HOSTILE, value).put("error", HOSTILE).put("stream", HOSTILE)
                .put("message", "\033[2J\n" + HOSTILE.repeat(9)));
        says(browser, "#consumers", "U+001B[2J");
        browser.evaluate("String(document.getElementById('consumers').scrollIntoView())");
        picture(browser, "consumer-hostile");
        browser.show(PHONE_WIDTH, PHONE_HEIGHT, false);
        browser.await("nothing is wider than the page, and no text has become an element", SOON,
                "document.documentElement.scrollWidth <= innerWidth && !document.querySelector('img[src=x]')");
        browser.show(WIDTH, HEIGHT, false);
        assertThat(run(cluster, "consumers")).hasLineCount(5).contains(MESSAGE).doesNotContain("\033")
                .containsPattern("seats +" + value + " +1 +0% +\\S+ +stuck +0 +shop-1:4711/7f3a +at " + value);
        call(cluster, "delete", named(HOSTILE));
    }

    private static void itShowsAmongManyThatAreFurtherBehind(ProcessCluster cluster) {
        for (int i = 0; i < 25; i++) {
            call(cluster, "reset", named("idle-" + i).put("from", "earliest"));
        }
        Await.until("the metrics have the consumers", SOON, () -> cluster.get(WATCHED, "/actuator/prometheus").text()
                .lines().filter(line -> line.matches("paxos_consumer_((stuck.*seats|parked_values.*mail).* 1.0"
                        + "|owned.*idle-24.* 0.0)"))
                .count() == 3);
        assertThat(run(cluster, "status")).contains("A consumer is stuck.", "'seats' fails at");
        assertThat(run(cluster, "consumers show mail")).containsPattern("booking-17 .* 3 +no +\\S+ " + MESSAGE);
    }

    private static void anErasureDropsTheMessageForGood(ProcessCluster cluster, ObjectNode failure) {
        for (String stream : List.of("another", "booking-17")) {
            cluster.post(OF_OWNERS, "/api/erasures?stream=" + stream, "{}").requireStatus(200);
            for (String path : List.of("/api/consumers/state?name=mail", "/api/consumers", "/actuator/paxos")) {
                assertThat(cluster.get(WATCHED, path).text()).contains("NoSuchSeat").doesNotContain("F99");
            }
            assertThat(call(cluster, "renew", failure).path("failure").has("message"))
                    .isEqualTo(stream.equals("another"));
        }
    }

    private static void valuesAreSkippedAndRetried(ProcessCluster cluster, Browser browser, String value) {
        assertThat(run(cluster, "consumers skip seats")).isEqualTo("'seats' skips " + value + "\n");
        verdict(browser, "Values are parked.");
        run(cluster, "consumers retry mail");
        assertThat(cluster.get(WATCHED, "/api/consumers/state?name=mail").text()).contains("\"due\":true");
        for (String refused : List.of("skip mail", "delete none", "set seats 999999:0")) {
            assertThat(run(cluster, "consumers " + refused, ExitStatus.REFUSED)).isEmpty();
        }
        run(cluster, "consumers skip mail " + value);
        verdict(browser, "Healthy.");
        assertThat(run(cluster, "consumers delete mail")).isEqualTo("'mail' is deleted\n");
        assertThat(cluster.log(WATCHED) + cluster.log(OF_OWNERS)).doesNotContain("F99")
                .contains("skip what=\"position=" + value + " name=seats\"", "reset what=\"from=2:0 name=audit\"");
    }

    private static void locksAreReadable(ProcessCluster cluster, Browser browser) throws InterruptedException {
        browser.click("#to-log");
        try (Synod synod = Synod.connect("synod://127.0.0.1:" + cluster.httpPort(WATCHED));
                Locks locks = new Locks(synod, "locks")) {
            Lease lease = locks.acquire("<b>orders");
            lease.close();
            says(browser, "#stream", "locks: release(\"<b>orders\", " + lease.fencingNumber() + ")");
            assertThat(browser.text("#stream")).contains("locks: acquire(\"<b>orders\", ").doesNotContain("base64");
            browser.click("#stream .place a");
            says(browser, "#whole-value", "locks: ");
            picture(browser, "locks");
        }
    }

    private static void aHungPeerHoldsUpNoListing(ProcessCluster cluster) {
        cluster.signal(OF_OWNERS, "STOP");
        try {
            // Within this time the learner asks its peer for the message that it lacks.
            for (long end = System.nanoTime() + Duration.ofMillis(1_500).toNanos(); System.nanoTime() - end < 0;) {
                assertThat(CompletableFuture
                        .runAsync(() -> cluster.get(WATCHED, "/api/consumers?linearizable=false").requireStatus(200)))
                        .succeedsWithin(Duration.ofSeconds(2));
            }
        } finally {
            cluster.signal(OF_OWNERS, "CONT");
        }
    }

    /** Claims a consumer, and returns the report of a failure at a value. */
    private static ObjectNode failure(ProcessCluster cluster, String name, String owner, String value) {
        long epoch = call(cluster, "claim", named(name).put("owner", owner).put("leaseMillis", 600_000)).path("epoch")
                .asLong();
        return named(name).put("epoch", epoch).put("position", value).put("stream", "booking-17")
                .put("error", "com.example.NoSuchSeat").put("message", MESSAGE).put("attempts", 3);
    }

    private static ObjectNode named(String name) {
        return JsonNodeFactory.instance.objectNode().put("name", name);
    }

    private static JsonNode call(ProcessCluster cluster, String verb, ObjectNode body) {
        return cluster.post(OF_OWNERS, "/api/consumers/" + verb, body.toString()).requireStatus(200).json();
    }

    private static String run(ProcessCluster cluster, String line) {
        return run(cluster, line, ExitStatus.OK);
    }

    /** Runs a command in this process, since a JVM for each of so many commands would take most of the test's time. */
    private static String run(ProcessCluster cluster, String line, ExitStatus expected) {
        String[] words = Stream.concat(Stream.of(line.split(" ")), Stream.of("--data=" + cluster.synod().data()))
                .toArray(String[]::new);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status = SynodCommand.commandLineFor(words).setOut(new PrintWriter(out)).setErr(new PrintWriter(err))
                .execute(words);
        assertThat(status).as("%s: %s%s", line, out, err).isEqualTo(expected.code());
        return out.toString();
    }
}
