package io.synod.cli.cluster;

import io.synod.cli.keys.KeygenCommand;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.SecretFile;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.key.KeyFile;
import io.synod.file.StoreFiles;
import io.synod.protocol.NodeType;
import io.synod.protocol.seal.KeyRing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a local cluster keeps what belongs to it: {@code cluster.properties}, {@code run/*.pid}, {@code log/*.log},
 * {@code keys/*}, {@code url}, and {@code store/*}, the stores of its acceptors and learners.
 *
 * @param path absolute
 */
public record DataDirectory(Path path) {

    private static final String RETENTION_OPTION = "retention-option";
    private static final String HTTP_OPTIONS = "http-options";
    /** Where the keys of clients are, below the directory. */
    static final String CLIENT_KEYS = "keys/client.keys";

    private static final String CLUSTER_KEYS = "keys/cluster.keys";
    private static final Pattern FAILED_RESTORE = Pattern.compile("failed-restore.*|store\\.restoring");
    private static final Pattern PID_FILE =
            Pattern.compile("(replica|acceptor|proposer|learner|client)-\\d{1,3}\\.pid");

    public static DataDirectory of(Path path) {
        return new DataDirectory(path.toAbsolutePath().normalize());
    }

    public Path planFile() {
        return path.resolve("cluster.properties");
    }

    /** Returns whether a cluster file is the plan of a cluster that has run here, or in the original of this copy. */
    public boolean isNamedBy(Path clusterFile) {
        return Files.isDirectory(runDirectory()) && ProcessHome.isSame(clusterFile, planFile());
    }

    /** The file with the whole {@link ApplicationUrl}. */
    public Path urlFile() {
        return path.resolve("url");
    }

    /** The file that a command locks while it starts a process and writes its pid file. */
    Path startLockFile() {
        return runDirectory().resolve("start.lock");
    }

    Path pidFile(ServiceName service) {
        return runDirectory().resolve(service + ".pid");
    }

    public Path logFile(ServiceName service) {
        return path.resolve("log").resolve(service + ".log");
    }

    /** Where an acceptor, or a replica's, keeps what it must remember. */
    public Path storeDirectory(ServiceName service) {
        return stores().resolve(service.toString());
    }

    /** Where a learner, or a replica's, keeps what it delivers. */
    public Path learnerDirectory(ServiceName service) {
        return stores().resolve(service.type() == NodeType.REPLICA ? service + "-learner" : service.toString());
    }

    /** Where the stores of acceptors and learners are. */
    public Path stores() {
        return path.resolve("store");
    }

    /** The file of keys for a process: those of the cluster, or a client's. */
    public Path keyFile(NodeType type) {
        return path.resolve(type == NodeType.CLIENT ? CLIENT_KEYS : CLUSTER_KEYS);
    }

    /** Returns the plan of a cluster that does not run and whose acceptors have stores here; null if there is none. */
    public @Nullable ClusterPlan stopped() {
        ClusterPlan plan = plan();
        return plan == null || plan.memory() || !Files.exists(stores()) ? null : plan;
    }

    private Path runDirectory() {
        return path.resolve("run");
    }

    /** Returns the plan of the cluster that was started here last; null if there was none. */
    public @Nullable ClusterPlan plan() {
        return Files.exists(planFile()) ? ClusterPlan.of(ClusterFile.read(planFile())) : null;
    }

    /** Returns the plan of the cluster here. */
    public ClusterPlan requirePlan() {
        ClusterPlan plan = plan();
        if (plan == null) {
            throw new CommandFailure(ExitStatus.UNREACHABLE,
                    "there is no cluster under " + path + " (./synod up starts one; --data names another directory)");
        }
        return plan;
    }

    /** Returns the limits that {@code up --retention} was last given; null if there is no readable note of any. */
    public @Nullable String retentionOption() {
        try {
            return Files.readString(path.resolve(RETENTION_OPTION)).strip();
        } catch (IOException _) {
            return null;
        }
    }

    /** Notes the limits that {@code up --retention} was given. */
    public void noteRetentionOption(String limits) {
        try {
            StoreFiles.write(path.resolve(RETENTION_OPTION), List.of(limits));
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot write under " + path + ": " + e, e);
        }
    }

    /** Returns the protection that {@code up} has last chosen here. */
    public HttpProtection protection() {
        return HttpProtection.read(path.resolve(HTTP_OPTIONS));
    }

    /**
     * Notes a protection, and makes the tokens and certificates that it lacks. No process may run, and the plan must be
     * {@linkplain #write written} afterwards.
     *
     * @param say is told of a new authority, which browsers and running applications do not trust yet
     */
    public void protect(HttpProtection protection, Consumer<String> say) {
        try {
            if (protection.equals(HttpProtection.NONE)) {
                if (Files.exists(path.resolve(HTTP_OPTIONS))) {
                    StoreFiles.delete(path.resolve(HTTP_OPTIONS));
                }
                return;
            }
            StoreFiles.createDirectories(StoreFiles.parentOf(path.resolve(HttpProtection.ENTRIES)));
            if (protection.tokens()) {
                LocalTokens.makeMissing(path);
            }
            if (protection.tls() && !LocalCertificates.areUsable(path, Instant.now())) {
                LocalCertificates.make(path);
                say.accept("A new certificate authority is in " + path.resolve(HttpProtection.AUTHORITY));
            }
            StoreFiles.write(path.resolve(HTTP_OPTIONS), protection.toLines());
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED,
                    "cannot set up tokens or TLS under " + path + ": " + CommandFailure.text(e), e);
        }
    }

    /** Writes the {@link #urlFile} for a plan that has been written. */
    public void writeUrl(ClusterPlan plan) {
        try {
            String url = ApplicationUrl.of(this, plan).whole();
            // The former file may have had no token, so its permissions are not taken over.
            Path whole = path.resolve("url.new");
            Files.deleteIfExists(whole);
            SecretFile.create(whole, url + "\n");
            StoreFiles.move(whole, urlFile());
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot write " + urlFile() + ": " + e, e);
        }
    }

    /** Writes the plan, and makes the directories, and the keys if the plan wants them and there are none. */
    public void write(ClusterPlan plan) {
        if (plan.sealed()) {
            makeKeys();
        }
        try {
            StoreFiles.createDirectories(runDirectory());
            StoreFiles.createDirectories(path.resolve("log"));
            List<String> lines = new ArrayList<>(plan.toLines());
            lines.addAll(httpLines());
            StoreFiles.write(planFile(), lines);
            writeUrl(plan);
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot write under " + path + ": " + e, e);
        }
    }

    /** Writes what is different about the plan of a cluster that runs; all other lines of its file stay. */
    public void change(ClusterPlan plan) {
        Map<String, String> changed = new LinkedHashMap<>();
        plan.toLines().forEach(line -> changed.put(name(line), line));
        try {
            List<String> lines = new ArrayList<>();
            for (String line : Files.readAllLines(planFile(), StandardCharsets.UTF_8)) {
                lines.add(Objects.requireNonNullElse(changed.remove(name(line)), line));
            }
            lines.addAll(changed.values());
            StoreFiles.write(planFile(), lines);
            writeUrl(plan);
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot write " + planFile() + ": " + e, e);
        }
    }

    private static String name(String line) {
        return line.substring(0, Math.max(0, line.indexOf('=')));
    }

    /** Gives the store of an acceptor that was removed another name: nobody may start on it again. */
    public void retire(ServiceName acceptor, int membership) {
        Path store = storeDirectory(acceptor);
        try {
            if (Files.exists(store)) {
                StoreFiles.move(store, store.resolveSibling("removed-" + membership + "-" + acceptor));
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot rename " + store + ": " + e, e);
        }
    }

    /** Returns the folders with stores that no member uses: those of failed restores, and of former members. */
    public List<Path> setAside() throws IOException {
        ClusterPlan plan = plan();
        if (plan == null || !Files.isDirectory(stores())) {
            return List.of();
        }
        List<Path> used = plan.services().stream()
                .flatMap(service -> Stream.of(storeDirectory(service), learnerDirectory(service))).toList();
        try (Stream<Path> beside = Files.list(path); Stream<Path> within = Files.list(stores())) {
            return Stream.concat(beside.filter(one -> FAILED_RESTORE.matcher(one.getFileName().toString()).matches()),
                    within.filter(one -> !used.contains(one))).filter(Files::isDirectory).sorted().toList();
        }
    }

    /** Returns the plan file's lines about HTTP: those of the protection, and those that somebody added by hand. */
    private List<String> httpLines() {
        Map<String, String> chosen = protection().callerProperties();
        Map<String, String> generated = new HttpProtection(true, true).callerProperties();
        ClusterFile before = ClusterFile.readIfThere(planFile());
        List<String> lines = new ArrayList<>();
        for (String name : List.of(ClusterFile.TOKEN_FILE, ClusterFile.CA_FILE)) {
            String written = before.property(name);
            String value = written == null || written.isBlank() || written.equals(generated.get(name))
                    ? chosen.get(name) : written;
            if (value != null) {
                lines.add(name + "=" + value.replace("\\", "\\\\"));
            }
        }
        return lines;
    }

    /** Returns the absolute path that the environment, or else the plan's file, names; null if neither names one. */
    public @Nullable Path namedFile(String variable, String property) {
        String named = System.getenv(variable);
        if (named != null && !named.isBlank()) {
            return Path.of(named).toAbsolutePath().normalize();
        }
        String written = ClusterFile.readIfThere(planFile()).property(property);
        return written == null || written.isBlank() ? null : path.resolve(written.strip()).normalize();
    }

    /** How the services of the cluster here are called over HTTP, as the environment says, or else the plan's file. */
    public ServiceCalls calls() {
        return calls(null);
    }

    /** As {@link #calls()}, but with the token in a file; null for none. */
    public ServiceCalls calls(@Nullable Path tokenFile) {
        return ClusterFile.readIfThere(planFile()).calls(tokenFile);
    }

    /** Makes a key unless there is one, and the file for clients unless it fits. */
    private void makeKeys() {
        Path cluster = keyFile(NodeType.ACCEPTOR);
        Path client = keyFile(NodeType.CLIENT);
        if (!Files.exists(cluster)) {
            SecretFile.create(cluster, KeygenCommand.newKeys());
        }
        KeyRing ring = KeyFile.read("the cluster's keys", cluster).forClients();
        if (!Files.exists(client) || !KeyFile.read("the clients' keys", client).equals(ring)) {
            SecretFile.replace(client, KeyFile.text(ring));
        }
    }

    /** Appends lines to the configuration that the services read beside the plan. */
    public void configure(List<String> lines) {
        try {
            StoreFiles.append(planFile(), lines);
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot write " + planFile() + ": " + e, e);
        }
    }

    /** Deletes everything, as far as it can be deleted. */
    public void deleteAll() {
        try {
            StoreFiles.deleteTree(path);
        } catch (IOException _) {
            // What is left is in the system's directory for temporary files.
        }
    }

    /** The cluster whose plan was written was never there. */
    public void forgetPlan() {
        try {
            StoreFiles.delete(planFile());
            StoreFiles.delete(urlFile());
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot delete " + planFile() + ": " + e.getMessage(), e);
        }
    }

    /** Returns the processes that were started here and not stopped since, alive or not. */
    public List<ServiceName> started() {
        if (!Files.isDirectory(runDirectory())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(runDirectory())) {
            return files.map(file -> file.getFileName().toString()).filter(PID_FILE.asMatchPredicate())
                    .map(name -> ServiceName.parse(name.replace(".pid", ""))).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the process of a service if it lives; null if it does not, or runs on the original of this copy. */
    public @Nullable ServiceProcess living(ServiceName service) {
        ServiceProcess process = ServiceProcess.read(pidFile(service));
        return process != null && process.isAlive() && !ProcessHome.OF_THIS_SYSTEM.isElsewhere(process, service, this)
                ? process : null;
    }

    /** Returns all that live. */
    public List<ServiceName> living() {
        return started().stream().filter(service -> living(service) != null).toList();
    }
}
