package io.synod.system.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
import io.synod.system.support.Await;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** The commands of developers work from an empty folder, with only the connection string of a protected cluster. */
@Tag(Tags.SECURITY)
@Order(2)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // the fields are set before the first test
class CommandsByUrlIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int USAGE = 2;
    private static final int REFUSED = 3;
    private static final int UNREACHABLE = 5;
    private static final int GONE = 6;

    private ProcessCluster cluster;
    private Path home;
    private Path folder;
    private Synod developer;
    private String url;
    private String token;

    @BeforeAll
    void start(@TempDir Path ofCluster, @TempDir Path empty) throws IOException {
        home = ofCluster;
        folder = empty;
        cluster = ProcessCluster.up(home, "--replicas", "1", "--tokens", "--tls");
        developer = new Synod(folder);
        url = Files.readString(home.resolve("data/url")).strip();
        token = URI.create(url).getRawUserInfo();
        addToken("admin operator");
        addToken("viewer reader");
        addToken("first submitter");
        addToken("second submitter");
        addToken("shop operator write:stream:shop- write:consumer:shop- write:consumer:synod-import/ write:lock:shop-");
        Await.until("the tokens count", SOON, () -> run("streams --token-file shop.token").exit() == 0);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void commandsPrintWhatTheyPrintByTheClusterFile() throws IOException {
        List<String> numbers = IntStream.range(0, 20_000).mapToObj(String::valueOf).toList();
        String placed = pipe(String.join("\n", numbers), "submit -s many").requireOk().out();
        assertThat(placed.lines().map(line -> line.substring(line.indexOf('\t') + 1)).toList()).isEqualTo(numbers);
        assertThat(out("tail -s many")).isEqualTo(placed);
        assertThat(out("submit plain")).matches("\\d+:0\tplain\n");
        pipe("a\nb\n", "submit --atomic -s pair -H type:Letter").requireOk();
        out("consumers set audit 2020-01-01T00:00:00Z");
        out("submit -s gone secret");
        assertThat(run("erase gone --yes --wait --token-file admin.token").requireOk().err())
                .contains("only one member was asked");
        Files.writeString(folder.resolve("large"), "{\"value\":1}\n{\"value\":\"" + "x".repeat(1 << 20) + "\"}\n");

        for (String line : List.of("tail --format json", "tail -r -n 3 --format long", "streams", "erasures", "objects",
                "export -q -s pair", "submit --if-unchanged pair=1:0 late", "consumers delete nobody",
                "tail --from nonsense", "import " + folder.resolve("large"))) {
            Synod.Result byFile = cluster.synod().run(line.split(" "));
            Synod.Result byUrl = run(line);
            assertThat(byUrl.exit()).as("%s: %s", line, byUrl.err()).isEqualTo(byFile.exit());
            assertThat(byUrl.out()).as(line).isEqualTo(byFile.out());
            assertThat(withoutPlaces(byUrl.err())).as(line).isEqualTo(withoutPlaces(byFile.err()));
        }
    }

    /** A message names the learner as it was reached, and each command's session moves the end of the log. */
    private static String withoutPlaces(String err) {
        return err.replaceAll("replica-0 \\(\\S+\\)|synods://[\\d.]+:\\d+|--from \\d+:0", "");
    }

    @Test
    @Tag(Tags.SLOW)
    void aLimitedTokenReadsAndWritesItsStreamsAndConsumers() {
        out("submit -s other foreign");
        String first = shop("submit -s shop-1 one");
        String second = shop("submit -s shop-1 --atomic two");
        assertThat(shop("tail -s shop-1* -r")).isEqualTo(second + first);
        assertThat(shop("tail -s shop-1 --consumer shop-mail -n 1")).isEqualTo(first);
        assertThat(shop("tail -s shop-1 --consumer shop-mail")).isEqualTo(second);
        assertThat(shop("consumers")).contains("shop-mail");
        assertThat(shop("streams")).contains("shop-1").doesNotContain("other");
    }

    @Test
    void aLimitedTokenMovesItsConsumersAndCopiesItsStreams() throws IOException {
        String first = shop("submit -s shop-2 one");
        String second = shop("submit -s shop-2 --atomic two");
        Map.of("earliest", first + second, "latest", "", second.substring(0, second.indexOf('\t')), second)
                .forEach((position, rest) -> {
                    shop("consumers set shop-audit " + position);
                    assertThat(shop("tail -s shop-2 --consumer shop-audit")).as(position).isEqualTo(rest);
                });
        assertThat(shop("consumers delete shop-audit")).contains("is deleted");

        String lines = shop("export -s shop-2").replace("shop-2", "shop-3");
        Files.writeString(folder.resolve("shop.jsonl"), lines);
        shop("import shop.jsonl");
        shop("import shop.jsonl");
        assertThat(shop("export -s shop-3")).isEqualTo(lines).hasLineCount(2);
    }

    @Test
    @Tag(Tags.SLOW)
    void anImportPassesOverWhatTheLogHasAndCountsWhatWasErased() throws IOException {
        List<String> rows = Stream.of(1, 2, 3)
                .map(id -> "{\"time\":\"2024-03-01T10:00:00Z\",\"streams\":[\"dump\"],\"headers\":{\"id\":\"" + id
                        + "\"},\"value\":\"" + id + "\"}")
                .toList();
        Files.write(folder.resolve("monday.jsonl"), rows.subList(0, 2));
        Files.write(folder.resolve("tuesday.jsonl"), rows.subList(1, 3));
        assertThat(run("import monday.jsonl").requireOk().err()).doesNotContain("not checked");
        assertThat(run("import tuesday.jsonl").requireOk().err()).contains("already in the log: 1 value");
        assertThat(out("export -s dump").lines()).containsExactlyElementsOf(rows);

        run("erase dump --yes --wait --token-file admin.token").requireOk();
        assertThat(run("import tuesday.jsonl").requireOk().err()).contains("has 0 of the input's 2", "erased since");
        String again = "{\"streams\":[\"another\"],\"value\":0}\n" + rows.getLast();
        for (String line : List.of("import", "import --dry-run --token-file viewer.token")) {
            Synod.Result asked = pipe(again, line);
            assertThat(asked.err()).contains("line 2: a stream has had an erasure, such as dump");
            assertThat(asked.exit()).isEqualTo(REFUSED);
        }
        assertThat(out("export -s another")).isEmpty();
        assertThat(pipe(again, "import --in-doubt skip").requireOk().err()).contains("has 1 of the input's 2");
        for (String line : List.of("export -s dump", "export --from earliest", "export --local")) {
            Synod.Result export = run(line);
            assertFails(export, GONE, "--skip-erased");
            assertThat(pipe(export.out(), "import --dry-run").exit()).as("a piped import").isEqualTo(REFUSED);
        }
        assertFails(run("export --local -s dump"), USAGE, "--skip-erased");
        assertThat(out("export --skip-erased -s dump")).isEmpty();
    }

    @Test
    @Tag(Tags.SLOW)
    void aLimitedOperatorErasesItsStream() {
        shop("submit -s shop-user secret");
        assertThat(shop("erase shop-user --yes --wait")).contains("is erased");
        shop("erase --wait");
        assertThat(shop("erasures")).contains("shop-user");
        assertThat(shop("tail -s shop-user")).isEmpty();
    }

    @Test
    @Tag(Tags.SLOW)
    void aLimitedOperatorManagesItsObject() throws InterruptedException {
        try (var application = io.synod.Synod.connect(url); Locks locks = new Locks(application, "shop-locks")) {
            Lease door = locks.acquire("door");
            assertThat(shop("objects snapshot shop-locks")).contains("has a snapshot");
            assertThat(shop("objects activate shop-locks")).contains("active");
            assertThat(shop("locks shop-locks")).containsPattern("door +process \\d+ on \\S+ +" + door.fencingNumber());
        }
        assertThat(shop("locks shop-locks")).contains("no lock of 'shop-locks' is held");
        assertThat(shop("objects")).contains("shop-locks");
        String later = out("submit later");
        assertThat(shop("objects skip shop-locks " + later.substring(0, later.indexOf('\t')))).contains("pass over");
        assertThat(shop("objects delete shop-locks --yes")).contains("is deleted");
        assertThat(shop("objects")).doesNotContain("shop-locks");
        assertThat(out("objects confirm --yes --token-file admin.token")).contains("counts as new");
    }

    @Test
    @Tag(Tags.SLOW)
    void whatATokenMayNotDoIsRefusedWithTheReason() {
        requireRefusedToShop("submit --atomic -s other a", "tail -f", "consumers set other latest");
        assertFails(run("erase other --yes"), REFUSED, "operator");
    }

    @Test
    void everyOtherCommandGivesTheReasonOfARefusalToo() {
        requireRefusedToShop("submit plain", "tail -r", "export", "consumers set shop-a 2020-01-01T00:00:00Z",
                "objects snapshot other", "erase other --yes");
        assertFails(run("submit a --token-file viewer.token"), REFUSED, "submitter");
    }

    private void requireRefusedToShop(String... lines) {
        for (String line : lines) {
            assertFails(run(line + " --token-file shop.token"), REFUSED, "may not");
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void aConnectionThatFailsIsExplainedInOneLine() throws IOException {
        String untrusted = url.substring(0, url.indexOf('?'));
        assertFails(developer.run("tail", "-f", "--url", url.replace(token, token + "x")), REFUSED, "401");
        assertFails(developer.run("submit", "a", "--url", url.replace(token + "@", "")), REFUSED, "--token-file");
        assertFails(developer.run("streams", "--url", untrusted), UNREACHABLE, "?ca=FILE");
        assertFails(developer.run("streams", "--url", untrusted.replace("synods:", "synod:")), UNREACHABLE, "synods:");
        try (Socket down = new Socket()) {
            down.bind(new InetSocketAddress("127.0.0.1", 0));
            String host = "@127.0.0.1:" + down.getLocalPort();
            assertFails(developer.run("export", "--url", "synod://" + token + host), UNREACHABLE, "cannot be reached");
            developer.run("streams", "--url", url.replaceFirst("@", host + ",")).requireOk();
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void aFollowerOutlastsItsTokenAndItsLearner() throws IOException {
        Synod.Running tail = developer
                .startWithPipe(arguments("tail -f -n 3 -s news --consumer follower --token-file first.token"));
        try {
            String one = out("submit -s news one");
            Await.until("it follows", SOON, () -> out("consumers").contains("follower") && tail.out().equals(one));
            Files.copy(folder.resolve("first.token"), folder.resolve("former.token"));
            Files.move(folder.resolve("second.token"), folder.resolve("first.token"), StandardCopyOption.ATOMIC_MOVE);
            Files.writeString(tokens(), Files.readString(tokens()).replaceFirst("(?m)^first:.*\n", ""));
            Await.until("the token has ended", SOON, () -> run("streams --token-file former.token").exit() == REFUSED);
            String two = out("submit -s news two");
            // A move of the consumer that met the restart could pass its deadline.
            Await.until("it has moved", SOON, () -> out("consumers").matches("(?s).*follower +\\S+ +0 .*"));
            cluster.synod().run("restart").requireOk();
            String three = out("submit -s news three");

            Synod.Result result = tail.await(SOON).requireOk();
            assertThat(result.out()).isEqualTo(one + two + three);
            assertThat(result.err().lines()).allMatch(line -> line.startsWith("synod: "));
        } finally {
            tail.process().destroy();
        }
    }

    @Test
    void theVariableServesAloneOrBesideTheSameCluster(@TempDir Path empty) {
        Map<String, String> inParts = Map.of("SYNOD_URL", "synods://127.0.0.1:" + cluster.httpPort("replica-0"),
                "SYNOD_TOKEN_FILE", folder + "/viewer.token", "SYNOD_CA_FILE", home + "/data/keys/http/ca.pem");
        for (Map<String, String> variables : List.of(Map.of("SYNOD_URL", url, "SYNOD_TOKEN_FILE", "none"), inParts)) {
            assertThat(new Synod(empty, variables).run("erasures").requireOk().err())
                    .isEqualTo("synod: using " + inParts.get("SYNOD_URL") + " from SYNOD_URL\n");
        }
        Synod beside = new Synod(home, Map.of("SYNOD_URL", "wrong"));
        assertFails(beside.run("erasures"), 2, "SYNOD_URL: the connection string has another form");
        assertThat(beside.run("erasures", "--data", "data").requireOk().err()).isEmpty();
        assertThat(beside.run("erasures", "--url", url).requireOk().err()).isEmpty();
        assertThat(new Synod(home, Map.of("SYNOD_URL", url)).run("members").requireOk().err()).isEmpty();
        assertFails(new Synod(empty, Map.of("SYNOD_URL", url)).run("members"), 2, "members takes no connection string");
    }

    @Test
    @Tag(Tags.SLOW)
    void aUrlWithOtherAddressesIsComparedByItsLog(@TempDir Path empty) throws IOException {
        String keys = "synod.token-file=" + folder + "/viewer.token\n";
        Path same = Files.writeString(empty.resolve("same"), keys + "synod.ca-file=" + home
                + "/data/keys/http/ca.pem\npaxos.cluster.replicas=127.0.0.1:" + cluster.udpPort("replica-0"));
        String ofClients = url.replace(":" + cluster.httpPort("replica-0"), ":" + cluster.httpPort("client-0"));
        new Synod(empty, Map.of("SYNOD_URL", ofClients, "SYNOD_CLUSTER", same.toString())).run("erasures").requireOk();

        HttpServer other = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            boolean isExtent = exchange.getRequestURI().getPath().equals("/peer/extent");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody()
                    .write(isExtent ? ByteBuffer.allocate(32).putLong(7).array() : new byte[] {'{', '}'});
            exchange.close();
        });
        other.start();
        try {
            Path file = Files.writeString(empty.resolve("other"),
                    keys + "paxos.cluster.replicas=127.0.0.1:" + (other.getAddress().getPort() - 1_000));
            assertFails(new Synod(empty, Map.of("SYNOD_URL", url, "SYNOD_CLUSTER", file.toString())).run("submit", "a"),
                    2, "They are different clusters");
        } finally {
            other.stop(0);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void aCopyOfTheDataDirectoryDoesNotReachTheOriginal(@TempDir Path copy) throws IOException {
        for (String name : List.of("cluster.properties", "run", "keys")) {
            FileSystemUtils.copyRecursively(home.resolve("data").resolve(name), copy.resolve(name));
        }
        long pid = cluster.pid("replica-0");
        assertThat(developer.run("stop", "--data", copy.toString()).requireOk().out()).contains("nothing to stop");
        assertFails(developer.run("erase", "all", "--yes", "--data", copy.toString()), 5, "(process " + pid + ")");
        assertThat(cluster.pid("replica-0")).isEqualTo(pid);
    }

    private void assertFails(Synod.Result result, int status, String cause) {
        assertThat(result.err().replaceFirst("0 of 1 delivered.*\n", "")).hasLineCount(1).contains(cause)
                .doesNotContain(token);
        assertThat(result.exit()).as(result.err()).isEqualTo(status);
    }

    private Path tokens() {
        return home.resolve("data/keys/http/tokens");
    }

    private void addToken(String words) throws IOException {
        Files.writeString(tokens(), developer.run(("token " + words).split(" ")).requireOk().out(),
                StandardOpenOption.APPEND);
    }

    private String[] arguments(String line) {
        return Stream.concat(Stream.of(line.split(" ")), Stream.of("--url", url)).toArray(String[]::new);
    }

    private Synod.Result run(String line) {
        return developer.run(SOON, arguments(line));
    }

    private String out(String line) {
        return run(line).requireOk().out();
    }

    private String shop(String line) {
        return out(line + " --token-file shop.token");
    }

    private Synod.Result pipe(String input, String line) throws IOException {
        Synod.Running running = developer.startWithPipe(arguments(line));
        try (OutputStream in = running.process().getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        return running.await(SOON);
    }
}
