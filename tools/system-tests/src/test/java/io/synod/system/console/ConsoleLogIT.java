package io.synod.system.console;

import static io.synod.system.console.ConsolePage.HEIGHT;
import static io.synod.system.console.ConsolePage.SOON;
import static io.synod.system.console.ConsolePage.WIDTH;
import static io.synod.system.console.ConsolePage.copied;
import static io.synod.system.console.ConsolePage.picture;
import static io.synod.system.console.ConsolePage.says;
import static io.synod.system.console.ConsolePage.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Tags;
import io.synod.system.support.http.Browser;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.openqa.selenium.Keys;

/** The log's page of the console in a real browser: its streams, its values and their addresses. */
@Tag(Tags.CONSOLE)
@Isolated("the page calls slow services unhealthy")
class ConsoleLogIT {

    @TempDir
    private Path directory;

    @TempDir
    private Path profile;

    @Test
    void theConsoleBrowsesTheHistoryOfAStreamAndShowsConsumersAndEachReplicaOnce() {
        Requirement.CHROMIUM.orSkip(getClass(), Browser.isPossible());
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "1");
                Browser browser = Browser.start(profile)) {
            for (int i = 0; i < 120; i++) {
                cluster.post("replica-0", "/api/values?stream=" + (i < 60 ? "%3Cb%3Eold" : "new"), "v" + i)
                        .requireStatus(201);
            }
            cluster.synod().run("consumers", "set", "<i>billing", "earliest").requireOk();
            browser.open("http://127.0.0.1:" + cluster.httpPort("replica-0") + "/#log", WIDTH, HEIGHT, false);
            awaitRows(browser, "v119", 50);
            browser.click("#streams");
            browser.type("<b>old", Keys.ENTER);
            awaitRows(browser, "v59", 50);
            assertThat(browser.text("#stream td.streams")).isEqualTo("<b>old");
            browser.click("#older");
            awaitRows(browser, "v9", 10);
            browser.navigate().refresh();
            awaitRows(browser, "v9", 10);
            browser.click("#newer");
            awaitRows(browser, "v59", 50);
            browser.click("#streams");
            browser.type(Keys.TAB, "2020-01-01 12:00", Keys.ENTER);
            awaitRows(browser, "v49", 50);
            browser.click("#live");
            cluster.post("replica-0", "/api/values?stream=%3Cb%3Eold", "v120").requireStatus(201);
            browser.await("the stream is followed", SOON,
                    "document.querySelector('#stream .text')?.firstChild.textContent === 'v120'");
            browser.click("#to-cluster");
            browser.await("the consumer is shown", SOON,
                    "/<i>billing[0-9:]+121/.test(document.getElementById('consumers').textContent)");
            browser.await("no limit is shown", SOON,
                    "/replica-0.*everything/.test(document.getElementById('kept').textContent)");
            assertThat(
                    browser.evaluate("String(document.querySelectorAll('#replicas tr, #acceptors tr:has(td)').length)"))
                    .isEqualTo("2");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void streamsAreListedAndEachStreamAndValueHasAnAddress() {
        Requirement.CHROMIUM.orSkip(getClass(), Browser.isPossible());
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "1", "--retention", "bytes=1MB");
                Browser browser = Browser.start(profile)) {
            for (int i = 0; i < 250; i++) {
                book(cluster, i, "Booked", "{\"seat\":" + i + ",\"row\":\"F\",\"guest\":{\"name\":\"Guest " + i
                        + "\",\"member\":true},\"extras\":[\"programme\",\"parking\"]}");
                book(cluster, i, i % 3 == 0 ? "Cancelled" : "Paid", "{\"euros\":30}");
            }
            String page = "http://127.0.0.1:" + cluster.httpPort("replica-0") + "/";
            browser.open(page + "#log", WIDTH, HEIGHT, false);
            says(browser, "#stream td.headers", "type: Cancelled");
            browser.click("#stream tr:nth-child(2) .place a");
            says(browser, "#whole-value", "Guest 249");
            verdict(browser, "Healthy.");
            picture(browser, "log");
            browser.type(Keys.ESCAPE, "/", "type:paid");
            awaitRows(browser, "{\"euros\":30}", 16);
            browser.type(Keys.BACK_SPACE.toString().repeat("type:paid".length()));
            streamsComeInPagesAndByPrefix(browser);
            String shared = aValueGoesToTheOpenStreamAndIsFormatted(browser);
            textStaysTextInRowsAndAddresses(cluster, browser);
            addressesThatLeadNowhereSayWhy(cluster, browser, shared);
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void anErasedValueIsShownAsErasedInItsRowAndAtItsAddress() {
        Requirement.CHROMIUM.orSkip(getClass(), Browser.isPossible());
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "1");
                Browser browser = Browser.start(profile)) {
            book(cluster, 1, "Paid", "kept");
            book(cluster, 2, "Booked", "secret");
            String page = "http://127.0.0.1:" + cluster.httpPort("replica-0") + "/";
            browser.open(page + "#log?stream=booking-102", WIDTH, HEIGHT, false);
            awaitRows(browser, "secret", 1);
            browser.click("#stream .place a");
            says(browser, "#whole-value", "secret");
            String shared = copied(browser, "#whole-share");

            cluster.synod().run("erase", "booking-102", "--yes").requireOk();

            browser.click("#browse button");
            says(browser, "#whole-about", "This value was erased");
            says(browser, "#stream-state", "No value of this stream is here.");
            assertThat(browser.evaluate("document.body.textContent")).doesNotContain("secret");
            browser.open(shared, WIDTH, HEIGHT, false);
            browser.navigate().refresh();
            says(browser, "#whole-about", "This value was erased");
            says(browser, "#stream-state", "No value of this stream is here.");
            assertThat(browser.evaluate("document.getElementById('whole-copy').hidden")).isEqualTo("true");
            browser.click("#all a");
            awaitRows(browser, "erased", 2);
            assertThat(browser.text("#stream .text .mark")).isEqualTo("erased");
            assertThat(browser.evaluate("document.body.textContent")).doesNotContain("secret", "Booked");
            browser.click("#stream tr:nth-child(2) .place a");
            says(browser, "#whole-value", "kept");
            assertThat(browser.evaluate("document.getElementById('whole-copy').hidden")).isEqualTo("false");
            browser.click("#stream .place a");
            says(browser, "#whole-about", "This value was erased");
            picture(browser, "erased");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    private static void book(ProcessCluster cluster, int booking, String type, String value) {
        cluster.post("replica-0", "/api/values?stream=booking-" + (100 + booking) + "&header=type:" + type, value)
                .requireStatus(201);
    }

    private static void streamsComeInPagesAndByPrefix(Browser browser) {
        awaitNames(browser, "booking-100", 100);
        browser.click("#names-next");
        awaitNames(browser, "booking-200", 100);
        browser.click("#names-next");
        awaitNames(browser, "booking-300", 50);
        browser.click("#names-previous");
        awaitNames(browser, "booking-200", 100);
        browser.type("f", "booking-17", Keys.ENTER);
        awaitNames(browser, "booking-170", 10);
        browser.type(Keys.TAB, Keys.TAB, Keys.TAB, Keys.ENTER);
        awaitRows(browser, "{\"euros\":30}", 2);
        assertThat(browser.text("#names [aria-current=true] bdi")).isEqualTo("booking-170");
    }

    /** Returns the address of the value. */
    private static String aValueGoesToTheOpenStreamAndIsFormatted(Browser browser) {
        String json = "{\"z\":12345678901234567890,\"1\":[1.0,{}], \"z\":\"\\\"{,:\\\\\"}";
        browser.type("s", json, Keys.ENTER);
        awaitRows(browser, json.replace("\\", "\\\\"), 3);
        browser.click("#stream .place a");
        says(browser, "#whole-streams", "booking-170");
        assertThat(browser.text("#whole-value")).isEqualTo("""
                {
                  "z": 12345678901234567890,
                  "1": [
                    1.0,
                    {}
                  ],
                  "z": "\\"{,:\\\\"
                }""");
        assertThat(copied(browser, "#whole-copy")).isEqualTo(json);
        browser.click("#whole-stored");
        assertThat(browser.text("#whole-value")).isEqualTo(json);
        String shared = copied(browser, "#whole-share");
        assertThat(shared).matches(".*/#log\\?stream=booking-170&value=\\d+:0&log=\\p{XDigit}{16}");
        browser.navigate().back();
        browser.await("the value is closed", SOON, "document.getElementById('whole').hidden");
        browser.navigate().back();
        awaitRows(browser, json.replace("\\", "\\\\"), 50);
        browser.navigate().forward();
        browser.navigate().forward();
        browser.navigate().refresh();
        says(browser, "#whole-value", "12345678901234567890");
        awaitRows(browser, json.replace("\\", "\\\\"), 3);
        awaitNames(browser, "booking-170", 10);
        return shared;
    }

    private static void textStaysTextInRowsAndAddresses(ProcessCluster cluster, Browser browser) {
        String name = "<i>a&b=c#d+%20 \u00e4";
        String encoded = URLEncoder.encode(name, StandardCharsets.UTF_8);
        cluster.post("replica-0", "/api/values?stream=" + encoded + "&header=%3Ci%3E:" + encoded, "<i>v")
                .requireStatus(201);
        browser.click("#all a");
        awaitRows(browser, "<i>v", 50);
        browser.click("#stream td.streams a");
        awaitRows(browser, "<i>v", 1);
        browser.open(browser.evaluate("document.querySelector('#stream .place a').href"), WIDTH, HEIGHT, false);
        browser.navigate().refresh();
        awaitRows(browser, "<i>v", 1);
        awaitNames(browser, name, 100);
        says(browser, "#whole-headers", "<i>" + name);
        assertThat(browser.evaluate("document.querySelectorAll('i').length")).isEqualTo("0");
        browser.type(Keys.ESCAPE);
        browser.click("#streams");
        browser.type(Keys.END, "*", Keys.ENTER);
        browser.await("a prefix takes no value", SOON, "document.querySelector('#submit button').disabled");
    }

    private static void addressesThatLeadNowhereSayWhy(ProcessCluster cluster, Browser browser, String shared) {
        browser.open(shared.replace(":0&", ":9&"), WIDTH, HEIGHT, false);
        says(browser, "#whole-about", "The log has no value at");
        browser.open(shared.replace("value=", "value=999"), WIDTH, HEIGHT, false);
        says(browser, "#whole-about", "has not delivered 999");
        browser.open(shared.replaceAll("log=.*", "log=0000000000000001"), WIDTH, HEIGHT, false);
        says(browser, "#whole-about", "This address is of another log");
        says(browser, "#stream-state", "This address is of another log");
        assertThat(browser.evaluate("document.querySelector('#submit button').disabled")).isEqualTo("true");
        browser.click("#this-log");
        says(browser, "#stream tbody", "12345678901234567890");
        browser.click("#to-cluster");
        String value = "/api/values?limit=1&from=" + shared.replaceAll(".*value=|&log=.*", "");
        Await.until("retention drops the value", Duration.ofSeconds(90), () -> {
            cluster.post("replica-0", "/api/values", "x".repeat(1_000_000)).requireStatus(201);
            return cluster.get("replica-0", value).status() == 410;
        });
        browser.open(shared, WIDTH, HEIGHT, false);
        says(browser, "#whole-about", "Retention has dropped this");
        says(browser, "#stream-state", "Retention has dropped what came before.");
        says(browser, "#names-state", "Retention has dropped values.");
    }

    private static void awaitNames(Browser browser, String first, int count) {
        browser.await(count + " streams from " + first, SOON, "document.querySelector('#names bdi')?.textContent === '"
                + first + "' && document.querySelectorAll('#names li').length === " + count);
    }

    private static void awaitRows(Browser browser, String first, int count) {
        browser.await(count + " rows from " + first, SOON,
                "document.querySelector('#stream .text')?.firstChild.textContent === '" + first
                        + "' && document.querySelectorAll('#stream tbody tr').length === " + count);
    }
}
