package io.synod.system.api.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import io.synod.system.support.Commands;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.system.support.http.Browser;
import io.synod.system.support.http.Guarded;
import io.synod.torture.client.Client;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The clients for TypeScript and Python as their users get them: packed here, and installed outside the checkout. No
 * step asks a registry: npm finds the compiler in the cache that {@code npm ci} has filled.
 */
@Tag(Tags.API)
class ClientPackagesIT {

    private static final Duration COMMAND_MAX = Duration.ofMinutes(3);
    private static final Path TYPESCRIPT = Client.TYPESCRIPT.folder(Synod.root());
    private static final Path PYTHON = Client.PYTHON.folder(Synod.root());

    @TempDir
    private static Path directory;

    /** A project of Node, whose files are also served at an origin that is not the cluster's. */
    @TempDir
    private static Path project;

    private static HttpServer pages;
    private static Guarded guarded;
    private static ProcessCluster cluster;

    @BeforeAll
    static void start() {
        pages = SimpleFileServer.createFileServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), project,
                SimpleFileServer.OutputLevel.NONE);
        pages.start();
        guarded = Guarded.make(directory, null);
        Map<String, String> environment = new HashMap<>(guarded.environment());
        environment.remove("SERVER_ADDRESS");
        environment.put("PAXOS_LEARNER_ALLOWEDORIGINS", origin());
        cluster = ProcessCluster.up(new Synod(directory, environment), "--memory", "--replicas", "1");
    }

    @AfterAll
    static void stop() {
        pages.stop(0);
        cluster.close();
    }

    private static String origin() {
        return "http://127.0.0.1:" + pages.getAddress().getPort();
    }

    private static String url(String token) {
        return "synod://" + token + "@127.0.0.1:" + cluster.httpPort("replica-0");
    }

    /** Runs a command in a folder, requires the status 0, and returns what the command has printed. */
    private static String run(Path folder, Object... words) {
        Commands.Ended ended = Commands.run(folder, COMMAND_MAX, Stream.of(words).map(String::valueOf).toList());
        assertThat(ended.exit()).as("%s: %s", List.of(words), ended.output()).isZero();
        return ended.output();
    }

    private static Path fileIn(Path folder, String ending) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(ending)).findFirst().orElseThrow();
        }
    }

    /** Makes a repository with the clients' present sources, even if those are not committed. */
    private static Path repositoryIn(Path work) {
        Path repository = work.resolve("synod.git");
        run(work, "git", "init", "--quiet", "--bare", repository);
        run(Synod.root(), "git", "--git-dir", repository, "--work-tree", ".", "add", "clients", "package.json",
                "LICENSE", ".gitignore");
        run(Synod.root(), "git", "--git-dir", repository, "--work-tree", ".", "-c", "user.name=test", "-c",
                "user.email=test@localhost", "-c", "commit.gpgSign=false", "commit", "--message", "Add the clients");
        return repository;
    }

    /** Runs a test whose fixture starts a node, and requires that the node leaves no file. */
    private static String runWithFixture(Path folder, Object... words) throws IOException {
        Path temporary = Files.createTempDirectory(directory, "fixture");
        String output = run(folder, Stream.concat(Stream.of("env", "TMPDIR=" + temporary, "SYNOD_BUILD=skip",
                "SYNOD_COMMAND=" + Synod.root().resolve("synod"), "SYNOD_JAVA_OPTS=" + Synod.QUICK_START),
                Stream.of(words)).toArray());
        assertThat(temporary).isEmptyDirectory();
        return output;
    }

    private static void requireLicenceIn(Path folder) {
        assertThat(folder.resolve("LICENSE")).hasSameTextualContentAs(Synod.root().resolve("LICENSE"));
    }

    private static void requireLicenceAndFixtureOfNpm(Path folder) throws IOException {
        requireLicenceIn(folder.resolve("node_modules/synod-client"));
        Files.writeString(folder.resolve("fixture.cjs"), """
                const { connect } = require('synod-client');
                require('synod-client/testing').startNode().then(async (node) => {
                  const log = await connect(node.url);
                  await log.append('stored');
                  console.log((await log.stream().readLast(1))[0].value);
                  await log.close();
                  await node.stop();
                });
                """);
        // Like Jest, Node then cannot require an ES module.
        assertThat(runWithFixture(folder, "node", "--no-experimental-require-module", "fixture.cjs").lines())
                .containsExactly("stored");
    }

    @Test
    void npmInstallsTheLicenceAndTheFixtureFromThePackage() throws Exception {
        installWithNpm();
        requireLicenceAndFixtureOfNpm(project);
    }

    @Test
    void npmInstallsTheLicenceAndTheFixtureFromAGitUrl(@TempDir Path work) throws Exception {
        Clients.require(getClass(), Client.TYPESCRIPT);
        Files.writeString(work.resolve("package.json"), "{\"private\":true}");
        run(work, "npm", "install", "--offline", "--no-audit", "--no-fund", "git+file://" + repositoryIn(work));
        requireLicenceAndFixtureOfNpm(work);
    }

    private static void installWithNpm() throws IOException, InterruptedException {
        Clients.require(ClientPackagesIT.class, Client.TYPESCRIPT);
        if (!Files.exists(project.resolve("node_modules"))) {
            run(TYPESCRIPT, "npm", "pack", "--offline", "--pack-destination", directory);
            Files.writeString(project.resolve("package.json"), "{\"private\":true,\"type\":\"module\"}");
            run(project, "npm", "install", "--offline", "--no-audit", "--no-fund", fileIn(directory, ".tgz"));
        }
    }

    @Test
    void theBankInTypeScriptCompilesAgainstThePackageAndRuns() throws Exception {
        installWithNpm();
        assertThat(project.resolve("node_modules/synod-client")).isDirectoryNotContaining("glob:**/{driver,build}");
        Files.copy(TYPESCRIPT.resolve("examples/bank.ts"), project.resolve("bank.ts"));

        run(project, TYPESCRIPT.resolve("node_modules/.bin/tsc"), "--strict", "--target", "es2022", "--module",
                "nodenext", "--types", "node", "--typeRoots", TYPESCRIPT.resolve("node_modules/@types"), "bank.ts");

        assertThat(run(project, "node", "bank.js", url(guarded.token("submitter"))).lines())
                .containsExactly("3 of 10 transfers were made", "checking: 10, savings: 90");
    }

    @Test
    void aPageOfAnotherOriginUsesThePackageWithAToken(@TempDir Path profile) throws Exception {
        Requirement.CHROMIUM.orSkip(getClass(), Browser.isPossible());
        installWithNpm();
        try (InputStream page = Objects.requireNonNull(getClass().getResourceAsStream("/client.html"))) {
            Files.copy(page, project.resolve("client.html"));
        }
        try (Browser browser = Browser.start(profile)) {
            browser.open(origin() + "/client.html", 600, 400, false);

            assertThat(browser.evaluate("use('" + url(guarded.token("submitter")) + "')")).isEqualTo("""
                    read 1001, followed 1001, in order true, last Zoë 🎭 of type Greeting
                    stale condition: ConflictError
                    counted: 0,1,2""");
            assertThat(browser.evaluate("use('" + url(guarded.token("reader")) + "')")).isEqualTo("AuthError");
            assertThat(browser.evaluate("use('" + url("wrong") + "')")).isEqualTo("AuthError");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void theBankAndTheFixtureInPythonRunWithAWheelAndWithAGitUrl(@TempDir Path work) throws Exception {
        Clients.require(getClass(), Client.PYTHON);
        Requirement.PYTHON_PACKAGES.orSkip(getClass(), Commands.exists("git") && Commands
                .run(COMMAND_MAX, List.of(Client.python(), "-c", "import build, hatchling, pip, pytest")).exit() == 0);
        run(work, Client.python(), "-m", "build", "--no-isolation", "--outdir", work, PYTHON);
        Path repository = repositoryIn(work);

        assertThat(runBank(work.resolve("from-wheel"), fileIn(work, ".whl").toString()))
                .containsExactly("[True, True, False]", "{'account-a': 20, 'account-b': 80}");
        assertThat(runBank(work.resolve("from-git"), "git+file://" + repository + "#subdirectory=clients/python"))
                .containsExactly("[False, False, False]", "{'account-a': 20, 'account-b': 80}");

        Files.writeString(work.resolve("from-wheel/test_it.py"), """
                import synod

                def test_it(synod_url):
                    with synod.connect(synod_url) as log:
                        log.append(1)
                        assert log.stream().read_last(1)[0].value == 1
                """);
        assertThat(runWithFixture(work.resolve("from-wheel"), Client.python(), "-m", "pytest", "test_it.py"))
                .contains("1 passed");
    }

    /** Installs the client into a new folder, and runs the bank there. Its dependencies are those of the Python. */
    private static List<String> runBank(Path folder, String source) throws IOException {
        Files.createDirectory(folder);
        run(folder, Client.python(), "-m", "pip", "install", "--no-index", "--no-deps", "--no-build-isolation",
                "--disable-pip-version-check", "--target", folder, source);
        assertThat(folder.resolve("synod/py.typed")).exists();
        requireLicenceIn(fileIn(folder, ".dist-info").resolve("licenses"));
        assertThat(folder.resolve("driver")).doesNotExist();
        Files.copy(PYTHON.resolve("examples/bank.py"), folder.resolve("bank.py"));
        return run(folder, Client.python(), "bank.py", url(guarded.token("submitter"))).lines().toList();
    }
}
