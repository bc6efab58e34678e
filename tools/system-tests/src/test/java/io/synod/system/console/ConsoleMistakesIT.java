package io.synod.system.console;

import static io.synod.system.console.ConsolePage.HEIGHT;
import static io.synod.system.console.ConsolePage.SOON;
import static io.synod.system.console.ConsolePage.WIDTH;
import static io.synod.system.console.ConsolePage.picture;
import static io.synod.system.console.ConsolePage.says;
import static io.synod.system.console.ConsolePage.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Tags;
import io.synod.system.support.http.Browser;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.openqa.selenium.Keys;

/** What the log's page of the console makes of slips, repeats and lost responses, in a real browser. */
@Tag(Tags.CONSOLE)
@Isolated("the page calls slow services unhealthy")
class ConsoleMistakesIT {

    @TempDir
    private Path directory;

    @TempDir
    private Path profile;

    @Test
    void aValueIsWrittenOnceToTheStreamInTheFieldAndNothingStaysAfterAnOutage() {
        Requirement.CHROMIUM.orSkip(getClass(), Browser.isPossible());
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "1");
                Browser browser = Browser.start(profile)) {
            cluster.post("replica-0", "/api/values?stream=hay", "needle\u0007").requireStatus(201);
            String hay = String.join(",", Collections.nCopies(300, "{\"value\":\"hay\",\"streams\":[\"hay\"]}"));
            cluster.append("replica-0", "hay", "{\"values\":[" + hay + "]}").requireStatus(201);
            browser.open("http://127.0.0.1:" + cluster.httpPort("replica-0") + "/#log", WIDTH, HEIGHT, false);
            verdict(browser, "Healthy.");

            findSearchesOn(browser);
            aRepeatWritesNothing(cluster, browser);
            browser.click("#from");
            browser.type("00:10", Keys.ENTER);
            browser.await("the time is today's", SOON,
                    "location.hash.includes(new Date(new Date().setHours(0, 10, 0, 0)).toISOString())");
            browser.click("#all a");
            says(browser, "#stream tbody", "twice");

            cluster.kill("replica-0");
            verdict(browser, "This learner does not answer.");
            browser.await("no data stays", SOON,
                    "!/Healthy|twice|replica-0/.test(document.title + document.body.textContent)");
        }
    }

    private static void findSearchesOn(Browser browser) {
        says(browser, "#stream tbody", "hay");
        browser.type("/", "needle");
        says(browser, "#stream-state", "0 of 300 values match.");
        browser.click("#search-on");
        says(browser, "#stream-state", "1 of 301 values match.");
        browser.click("#stream .place a");
        says(browser, "#whole-value", "needleU+0007");
        picture(browser, "search");
        browser.type(Keys.ESCAPE);
        browser.click("#filter");
        browser.type(Keys.END, Keys.BACK_SPACE.toString().repeat("needle".length()));
    }

    private static void aRepeatWritesNothing(ProcessCluster cluster, Browser browser) {
        browser.click("#streams");
        browser.type("typed ");
        browser.evaluate("""
                (() => {
                  const real = window.fetch;
                  window.fetch = async (url, options) => {
                    const answer = await real(url, options);
                    if (options.method !== 'POST') return answer;
                    window.fetch = real;
                    throw new TypeError('lost');
                  };
                })()""");
        browser.click("#value");
        browser.type("twice", Keys.ENTER);
        says(browser, "#submitted", "The outcome is unknown");
        browser.click("#submit button");
        says(browser, "#submitted", "Decided at");
        browser.click("#submit button");
        says(browser, "#submitted", "already");

        assertThat(cluster.get("replica-0", "/api/values?stream=typed*").json().path("values")).singleElement()
                .satisfies(value -> assertThat(value.at("/streams/0").asString()).isEqualTo("typed"));
    }
}
