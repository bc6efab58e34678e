package io.synod.system.console;

import static io.synod.system.console.ConsolePage.HEIGHT;
import static io.synod.system.console.ConsolePage.PHONE_HEIGHT;
import static io.synod.system.console.ConsolePage.PHONE_WIDTH;
import static io.synod.system.console.ConsolePage.SOON;
import static io.synod.system.console.ConsolePage.WIDTH;
import static io.synod.system.console.ConsolePage.copied;
import static io.synod.system.console.ConsolePage.picture;
import static io.synod.system.console.ConsolePage.says;
import static io.synod.system.console.ConsolePage.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.system.support.http.Browser;
import io.synod.system.support.http.Guarded;
import io.synod.torture.DatagramDrop;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.openqa.selenium.Keys;

/**
 * The console in a real browser, on a real cluster: it shows what is submitted, says what is down, and recovers. With
 * the system property {@code synod.screenshots} it leaves pictures of its states in that directory.
 */
@Tag(Tags.CONSOLE)
@Isolated("the page calls slow services unhealthy")
class ConsoleIT {

    @TempDir
    private Path directory;

    @TempDir
    private Path profile;

    @Test
    void theConsoleShowsWhatHappensSaysWhatIsDownAndRecovers() {
        Requirement.CHROMIUM.orSkip(getClass(), Browser.isPossible());
        try (ProcessCluster cluster =
                ProcessCluster.up(directory, "--proposers", "2", "--learners", "2");
                Browser browser = Browser.start(profile)) {
            cluster.synod().run("client", "-o", "50", "--duration", "2s").requireOk();
            browser.open("http://127.0.0.1:" + cluster.httpPort("learner-0") + "/", WIDTH, HEIGHT, false);
            verdict(browser, "Healthy.");
            aValueIsSubmittedByKeysAndArrives(browser);
            valuesThatLookAlikeAreToldApart(browser);
            aLongValueIsOpenedAndCopied(browser);
            aTrimIsExplainedAndDone(cluster, browser);
            underLoadTheListSkipsToTheNewest(cluster, browser);
            browser.click("#to-cluster");
            browser.await("the plots are drawn", SOON, "document.querySelectorAll('.plot canvas').length === 4");
            picture(browser, "healthy");
            aLeaderThatIsKilledIsMissedAndReplaced(cluster, browser);
            aLearnerThatIsHeldIsSaidToBeBehind(cluster, browser);
            onAPhoneNothingIsWiderThanThePage(cluster, browser);
            theApiHasAnIndexAnchorsAndAWayBack(cluster, browser);
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void theConsoleSaysWhichLearnerIsBehindAndThatFullAcceptorsRefuseValues() throws IOException {
        Requirement.CHROMIUM.orSkip(getClass(), Browser.isPossible());
        Requirement.FIREWALL.orSkip(getClass(), DatagramDrop.isPossible());
        Synod synod = new Synod(directory, Map.of("PAXOS_ACCEPTOR_STOREDINSTANCESMAX", "6000",
                "PAXOS_LEARNER_TRIMEVERY", "1000", "PAXOS_PROPOSER_MAXVALUESPERINSTANCE", "1",
                "PAXOS_CLIENT_DEADLINE", "3s", "PAXOS_QUORUM_TRIM", "2"));
        try (ProcessCluster cluster = ProcessCluster.up(synod, "--learners", "2");
                Browser browser = Browser.start(profile)) {
            browser.open("http://127.0.0.1:" + cluster.httpPort("learner-0") + "/", WIDTH, HEIGHT, false);
            verdict(browser, "Healthy.");
            Synod.Running load;
            try (DatagramDrop cut = DatagramDrop.to(cluster.udpPort("learner-1"))) {
                // A load could fill the acceptors within the seconds that the learner takes to call itself sick.
                Synod.Running submit = synod.startWithPipe("submit", "-q");
                try (Writer lines = submit.process().outputWriter(StandardCharsets.UTF_8)) {
                    lines.write("v\n".repeat(3_000));
                }
                submit.await(SOON).requireOk();
                verdict(browser, "Behind.");
                assertThat(browser.text("#verdict")).containsPattern("learner-1 .*lacks [23],\\d{3} instances")
                        .contains("The others deliver as usual.");
                picture(browser, "learner-behind");
                load = synod.startWithPipe("client", "-o", "50", "--duration", "40s");
                verdict(browser, "Overloaded.");
                assertThat(browser.text("#verdict")).contains("Acceptors have no room (", "new values are refused")
                        .containsPattern("learner-1 .*lacks [56],\\d{3} instances");
                browser.type("s", "no room for this", Keys.ENTER);
                browser.await("the page says that the value is not taken", SOON,
                        "document.getElementById('submitted').textContent.includes('certainly not submitted')");
                browser.click("#to-cluster");
                picture(browser, "overloaded");
                assertThat(cut.dropped()).isPositive();
            }
            verdict(browser, "Healthy.");
            load.process().destroy();
            load.await(SOON);
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void whereTokensAreInForceTheConsoleAsksForOneAndSaysWhatIsWrongWithIt() throws IOException {
        Requirement.CHROMIUM.orSkip(getClass(), Browser.isPossible());
        Guarded guarded = Guarded.make(directory, null);
        try (ProcessCluster cluster =
                ProcessCluster.up(new Synod(directory, guarded.environment()), "--acceptors", "1");
                Browser browser = Browser.start(profile)) {
            browser.open("http://127.0.0.1:" + cluster.httpPort("learner-0") + "/", WIDTH, HEIGHT, false);
            verdict(browser, "A token is needed.");
            picture(browser, "token");
            browser.click("#to-log");
            says(browser, "#names-state", "token");
            enter(browser, "x".repeat(43));
            access(browser, "This token is not known here.");
            enter(browser, "a\u201cb");
            access(browser, "A token has only letters");
            enter(browser, "\u201c" + guarded.token("reader") + "\u201d");
            verdict(browser, "Healthy.");
            says(browser, "#names-state", "No value has a stream yet.");
            browser.await("the form is hidden", SOON, "!document.getElementById('access').checkVisibility()");
            browser.type("s", "from who may not", Keys.ENTER);
            access(browser, "takes the role submitter, and the token of reader has the role reader");
            enter(browser, guarded.token("operator"));
            browser.evaluate("document.activeElement.blur()");
            aValueIsSubmittedByKeysAndArrives(browser);
            assertThat(browser.evaluate("document.cookie + location.href + localStorage.length"))
                    .isEqualTo("http://127.0.0.1:" + cluster.httpPort("learner-0") + "/#log0");
            browser.click("[popovertarget=menu]");
            browser.click("#state-open");
            browser.await("the state is shown", SOON,
                    "document.getElementById('state-text').textContent.includes('incarnation')");
            browser.click("#state button");
            browser.click("[popovertarget=menu]");
            picture(browser, "logged-in");
            browser.click("#forget");
            verdict(browser, "A token is needed.");
            assertThat(browser.evaluate("document.title + document.body.textContent"))
                    .doesNotContain("Healthy", "learner-0", "from the browser");
            browser.type(guarded.token("reader"), Keys.ENTER);
            verdict(browser, "Healthy.");

            Files.write(guarded.entries(),
                    Files.readAllLines(guarded.entries()).stream().filter(line -> !line.contains("reader")).toList());
            access(browser, "Enter another.");
            verdict(browser, "A token is needed.");
            assertThat(browser.evaluate("sessionStorage.length")).isEqualTo("0");
        }
    }

    @Test
    void theConsoleWorksBehindAProxyWithAPathPrefix() throws IOException {
        Requirement.CHROMIUM.orSkip(getClass(), Browser.isPossible());
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "1");
                PrefixProxy proxy = new PrefixProxy("/synod", cluster.httpPort("replica-0"));
                Browser browser = Browser.start(profile)) {
            browser.open(proxy.url() + "/console/index.html", WIDTH, HEIGHT, false);
            verdict(browser, "Healthy.");
            aValueIsSubmittedByKeysAndArrives(browser);
            browser.click("#streams");
            browser.type("a/b", Keys.ENTER);
            browser.click("#value");
            browser.type(Keys.END, "!", Keys.ENTER);
            says(browser, "#names", "a/b");
            browser.click("#submitted a");
            browser.navigate().refresh();
            says(browser, "#whole-value", "!");
            browser.click("#to-api");
            browser.await("the calls are listed", SOON, "document.getElementById('back')?.hidden === false");
            assertThat(browser.text("#calls")).contains(proxy.url() + "/api/values");
            browser.click("#back");
            verdict(browser, "Healthy.");
            assertThat(proxy.strays()).isEmpty();
            assertThat(browser.complaints()).isEmpty();
        }
    }

    private static void enter(Browser browser, String token) {
        browser.click("#token");
        browser.type(token);
        browser.click("#access button");
    }

    private static void access(Browser browser, String words) {
        says(browser, "#access-state", words);
    }

    private static void aValueIsSubmittedByKeysAndArrives(Browser browser) {
        browser.type("s", "from the browser \u00e4\u00f6\u00fc", Keys.ENTER);
        browser.await("the value is decided", SOON,
                "document.getElementById('submitted').textContent.startsWith('Decided at ')");
        browser.await("the value is in the list", SOON,
                "document.querySelector('#stream tbody').textContent.includes('from the browser \u00e4\u00f6\u00fc')");
        browser.evaluate("document.activeElement.blur()");
        browser.type("/", "from the browser");
        browser.await("the list is filtered", SOON, "document.querySelectorAll('#stream tbody tr').length === 1");
        browser.type(Keys.BACK_SPACE.toString().repeat("from the browser".length()));
        browser.evaluate("document.activeElement.blur()");
        browser.type("p");
        browser.await("the list is paused", SOON,
                "document.getElementById('pause').getAttribute('aria-pressed') === 'true'");
        browser.type("p");
    }

    private static void valuesThatLookAlikeAreToldApart(Browser browser) {
        String values = "['', '  ', 'a\\u200bb', 'ab ', '\\u05d0\\u05d1!', new Uint8Array([255]), 'end']";
        browser.evaluate("(async () => { for (const body of " + values
                + ") await fetch('/api/values', { method: 'POST', body }); })()");
        String cells = "[...document.querySelectorAll('#stream .text')].slice(0, 7).reverse()";
        browser.await("the values are there", SOON, cells + ".at(-1)?.textContent === 'end'");
        assertThat(browser.evaluate(cells + ".map((cell) => cell.textContent).join('|')"))
                .isEqualTo("empty|\u2423\u2423|aU+200Bb|ab\u2423|\u05d0\u05d1!|bytes, in base64 /w==|end");
        assertThat(browser.evaluate(cells + ".map((cell) => getComputedStyle(cell).direction).join(' ')"))
                .isEqualTo("ltr ltr ltr ltr rtl ltr ltr");
    }

    private static void aLongValueIsOpenedAndCopied(Browser browser) {
        browser.evaluate("fetch('/api/values', { method: 'POST', body: '\u00e4\\r\\n'.repeat(1000) }).then(() => '')");
        String all = "document.querySelector('#stream .text a')";
        browser.await("the value is there with its size", SOON, all + "?.textContent === 'all 4,000 bytes'");
        browser.click("#stream .text a");
        says(browser, "#whole-about", "4,000 bytes");
        copied(browser, "#whole-copy");
        assertThat(browser.evaluate("String(window.copied === '\u00e4\\r\\n'.repeat(1000))")).isEqualTo("true");
        browser.click("#whole-close");
    }

    /** Ten seconds are not enough to read all that came, page by page. */
    private static void underLoadTheListSkipsToTheNewest(ProcessCluster cluster, Browser browser) {
        load(cluster, "1000");
        browser.await("the list says that it skips", SOON,
                "document.getElementById('stream-state').textContent.includes('instances were left out')");
        browser.evaluate("fetch('/api/values', { method: 'POST', body: 'the newest' }).then(() => '')");
        browser.await("the newest value is the first", Duration.ofSeconds(10),
                "document.querySelector('#stream .text').textContent === 'the newest'");
    }

    private static void aTrimIsExplainedAndDone(ProcessCluster cluster, Browser browser) {
        browser.click("[popovertarget=menu]");
        browser.click("#trim-open");
        browser.type("2");
        assertThat(browser.text("#trim-text")).contains("forget instances 1 to 2 for good");
        assertThat(cluster.role("acceptor-0", "acceptor").path("trimPoint").asLong()).isZero();
        browser.click("#trim .danger");
        browser.await("acceptors have trimmed", SOON,
                "document.getElementById('trimmed').textContent.startsWith('Acceptors have trimmed up to 2')");
        browser.click("#trim-close");
    }

    private void aLeaderThatIsKilledIsMissedAndReplaced(ProcessCluster cluster, Browser browser) {
        List<String> proposers = List.of("proposer-0", "proposer-1");
        String leader = cluster.leader(proposers);
        String other = leader.equals("proposer-0") ? "proposer-1" : "proposer-0";
        cluster.kill(other);
        cluster.kill(leader);
        verdict(browser, "No leader.");
        assertThat(browser.text("#verdict")).contains("No proposer runs", "proposer-0", "proposer-1", "Start one.");
        picture(browser, "no-leader");
        cluster.synod().run("start", "proposer", "2").requireOk();
        verdict(browser, "Healthy.");
    }

    private void aLearnerThatIsHeldIsSaidToBeBehind(ProcessCluster cluster, Browser browser) {
        cluster.signal("learner-1", "STOP");
        browser.await("the page misses the learner", SOON,
                "document.getElementById('learners').textContent.includes('does not answer in time')");
        load(cluster, "6");
        picture(browser, "learner-silent");
        cluster.signal("learner-1", "CONT");
        verdict(browser, "Healthy.");
    }

    private static void onAPhoneNothingIsWiderThanThePage(ProcessCluster cluster, Browser browser) {
        browser.open("http://127.0.0.1:" + cluster.httpPort("learner-0") + "/", PHONE_WIDTH, PHONE_HEIGHT, true);
        verdict(browser, "Healthy.");
        assertThat(browser.evaluate("String(document.documentElement.scrollWidth)"))
                .isEqualTo(String.valueOf(PHONE_WIDTH));
        assertThat(browser.evaluate("[...document.querySelectorAll('.scroll')].filter((part) => part.scrollWidth"
                + " > part.clientWidth).map((part) => part.firstElementChild.id).join()")).as("tables cut off")
                .isEmpty();
        browser.click("#to-log");
        says(browser, "#stream-state", "The newest first.");
        assertThat(browser.evaluate("document.documentElement.scrollWidth")).isEqualTo(String.valueOf(PHONE_WIDTH));
    }

    private static void theApiHasAnIndexAnchorsAndAWayBack(ProcessCluster cluster, Browser browser) {
        String page = "http://127.0.0.1:" + cluster.httpPort("learner-0") + "/api.html";
        browser.open(page + "#get-api-position", WIDTH, HEIGHT, false);
        browser.await("the call that the address names is in view", SOON,
                "scrollY > 0 && document.getElementById('get-api-position')?.getBoundingClientRect().top < 100");
        assertThat(
                browser.evaluate("[...document.querySelectorAll('#index a')].map((link) => link.hash.slice(1)).join()"))
                .isNotEmpty().isEqualTo(browser.evaluate(
                        "[...document.querySelectorAll('article')].map((article) => article.id).join()"));
        browser.await("the console is a link", SOON, "!document.getElementById('back').hidden");
        browser.click("#back");
        verdict(browser, "Healthy.");
    }

    private static void load(ProcessCluster cluster, String outstanding) {
        cluster.synod().run("client", "-o", outstanding, "--duration", "4s").requireOk();
    }
}
