package io.synod.torture.workload;

import io.synod.Synod;
import io.synod.model.Selection;
import io.synod.torture.application.LocalApplication;
import io.synod.torture.client.Driver;
import io.synod.torture.workload.erase.CommandErasures;
import io.synod.torture.workload.erase.EraseWorkload;
import io.synod.torture.workload.erase.HttpErasures;
import io.synod.torture.workload.erase.LastErasure;
import io.synod.torture.workload.erase.LibraryErasures;
import io.synod.torture.workload.read.LibraryReads;
import io.synod.torture.workload.read.LineReads;
import io.synod.torture.workload.read.PageReads;
import io.synod.torture.workload.read.ReadWorkload;
import io.synod.torture.workload.read.SocketReads;
import io.synod.torture.workload.read.WholeLogWorkload;
import io.synod.torture.workload.user.LogHost;
import io.synod.torture.workload.user.Proofs;
import io.synod.torture.workload.user.Tally;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.Workload;
import io.synod.torture.workload.user.WorkloadContext;
import io.synod.torture.workload.user.Writes;
import io.synod.torture.workload.write.LibraryWrites;
import io.synod.torture.workload.write.PostAppends;
import io.synod.torture.workload.write.PostValues;
import io.synod.torture.workload.write.SubmitSocket;
import io.synod.torture.workload.write.SubmitWorkload;
import io.synod.torture.workload.write.WriteWorkload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lists the workloads that a cluster's shape has, and runs them all at once. One thread uses this class. */
public final class Workloads implements AutoCloseable {

    private static final int CONSUMER_READERS = 2;
    private static final int UPDATERS_A_CONNECTION = 3;

    private final WorkloadContext context;
    private final Map<String, Tally> tallies = new LinkedHashMap<>();
    private final List<WorkloadThread> threads = new ArrayList<>();
    private final List<LocalApplication> connections = new ArrayList<>();
    private final AtomicInteger consumerGeneration = new AtomicInteger();
    private final AtomicInteger clientGeneration = new AtomicInteger();
    private final List<Proofs> consumerReaders = new ArrayList<>();
    private final AtomicReference<Runnable> askLastHolder = new AtomicReference<>(() -> {});
    private final User wholeReader;
    private final WholeLogWorkload wholeLog;
    private @Nullable Balancer balancer;
    private int applications;

    /** Starts nothing yet. */
    public Workloads(WorkloadContext context) {
        this.context = context;
        this.wholeReader = user("every learner", "whole");
        this.wholeLog = new WholeLogWorkload(wholeReader);
    }

    /**
     * Opens all workloads.
     *
     * @param drivers run the clients for other languages, and stay open
     */
    public void open(List<Driver> drivers) {
        threads.add(new WorkloadThread(wholeReader, wholeLog));
        addReaders();
        if (!context.endpoints.writers().isEmpty()) {
            addWriters();
        }
        add("synod submit", "submit", SubmitWorkload::new);
        add("POST /api/erasures", "erasures", user -> new EraseWorkload(user, new HttpErasures(user)));
        add("synod erase", "erase", user -> new EraseWorkload(user, new CommandErasures(user)));
        int members = context.endpoints.applications().size();
        for (int i = 0; i < (members == 0 ? 2 : 1); i++) {
            LocalApplication application = new LocalApplication(Synod.connect(context.endpoints.clusterFile()));
            connections.add(application);
            addApplication("library", i, () -> application);
        }
        for (int i = 0; i < members; i++) {
            addApplication("member", i, ApplicationHost.inMember(context.endpoints, i));
        }
        drivers.forEach(this::addClient);
        balancer = new Balancer(context.endpoints);
        String url = balancer.url();
        LocalApplication byUrl = new LocalApplication(Synod.connect(url));
        connections.add(byUrl);
        addApplication("url", 0, () -> byUrl, true, true);
        add("url starts", "url-start", user -> new StartWorkload(user, () -> Synod.connect(url), askLastHolder));
        add("library starts", "library-start",
                user -> new StartWorkload(user, () -> Synod.connect(context.endpoints.clusterFile()), askLastHolder));
        start();
    }

    private void start() {
        forgetWork();
        threads.forEach(WorkloadThread::start);
    }

    private void addWriters() {
        for (String name : List.of("post-0", "post-1")) {
            add("POST /api/values", name, user -> new WriteWorkload(user, new PostValues(context.endpoints)));
        }
        add("POST /api/appends", "appends", user -> new WriteWorkload(user, new PostAppends(context.endpoints)));
        add("/ws/submit", "socket", user -> new WriteWorkload(user, new SubmitSocket(user)));
    }

    private void addReaders() {
        for (int i = 0; i < 2; i++) {
            int turn = i;
            add("pages", "pages-" + i, user -> new ReadWorkload(user, selection(turn, 0), 1_000, new PageReads(user)));
            add("NDJSON", "lines-" + i, user -> new ReadWorkload(user, selection(turn, 1), 1_000, new LineReads(user)));
            add("/ws/values", "frames-" + i,
                    user -> new ReadWorkload(user, selection(turn, 2), 0, new SocketReads(user)));
        }
    }

    /** Returns the whole log for an even turn, and a part of it for an odd turn. */
    private static Selection selection(int turn, int part) {
        return turn % 2 == 0 ? Selection.ALL : Writes.SELECTIONS.get(part % Writes.SELECTIONS.size());
    }

    private void addApplication(String kind, int index, ApplicationHost host) {
        addApplication(kind, index, host, applications < CONSUMER_READERS, applications % 2 == 1);
    }

    /** @param restarts whether the application closes its copies now and then */
    private void addApplication(String kind, int index, ApplicationHost host, boolean consumes, boolean restarts) {
        int turn = applications++;
        String name = kind + "-" + index;
        add(kind + " writes", name, user -> new WriteWorkload(user, new LibraryWrites(host, true)));
        addLibraryReaders(kind, name, turn, host);
        for (int i = 0; i < UPDATERS_A_CONNECTION; i++) {
            add(kind + " updates", name + "-update-" + i, user -> new UpdateWorkload(user, host));
            add(kind + " commands", name + "-command-" + i, user -> new AggregateWorkload(user, host));
        }
        if (consumes) {
            add(kind + " consumer", name + "-consumer",
                    user -> new ConsumerWorkload(user, host, consumerGeneration, consumerReaders));
        }
        add(kind + " register", name + "-register", user -> new RegisterWorkload(user, host, new Restarts(restarts)));
        add(kind + " lock", name + "-lock",
                user -> new LockWorkload(user, host, new Restarts(restarts), askLastHolder));
    }

    private void addClient(Driver driver) {
        String name = driver.toString();
        ClientCalls calls = new ClientCalls(driver, context.endpoints);
        add(name + " writes", name, user -> new WriteWorkload(user, new LibraryWrites(() -> calls, false)));
        addLibraryReaders(name, name, applications++, () -> calls);
        add(name + " consumer", name + "-consumer", user -> new ClientConsumerWorkload(user, calls, clientGeneration));
    }

    private void addLibraryReaders(String kind, String name, int turn, LogHost host) {
        add(kind + " reads", name + "-read",
                user -> new ReadWorkload(user, selection(turn, turn), 1_000, new LibraryReads(user, host, false)));
        add(kind + " follows", name + "-follow",
                user -> new ReadWorkload(user, selection(turn + 1, turn), 300, new LibraryReads(user, host, true)));
        add(kind + " erases", name + "-erase", user -> new EraseWorkload(user, new LibraryErasures(host)));
    }

    private void add(String kind, String name, Function<User, Workload> workload) {
        User user = user(kind, name);
        threads.add(new WorkloadThread(user, workload.apply(user)));
    }

    private User user(String kind, String name) {
        return new User(name, context, tallies.computeIfAbsent(kind, _ -> new Tally()));
    }

    /** Lets each workload count as idle until work that begins from now on has done all the workload's tasks. */
    public void forgetWork() {
        threads.forEach(WorkloadThread::forgetWork);
    }

    /** Names the workloads that have not done their job. */
    public List<String> idle() {
        return threads.stream().filter(thread -> !thread.hasWorked()).map(WorkloadThread::toString)
                .toList();
    }

    /** Lets each workload end after its present step. */
    public void end() {
        threads.forEach(WorkloadThread::end);
    }

    /** Names the workloads that have not ended. */
    public List<String> running() {
        return threads.stream().filter(WorkloadThread::isRunning).map(WorkloadThread::toString).toList();
    }

    /** Opens one workload, which reads once more all that each learner has. All workloads must have ended. */
    public void readAgain() {
        wholeLog.beginAgain();
        threads.clear();
        threads.add(new WorkloadThread(wholeReader, wholeLog));
        start();
    }

    /** Opens one workload, which erases all persons and searches the members' files. All workloads must have ended. */
    public void eraseAll() {
        threads.clear();
        add("last erasure", "last", user -> new LastErasure(user, connections::getFirst));
        start();
    }

    /** Returns the sum over all workloads. */
    public long count(Tally.Count what) {
        return tallies.values().stream().mapToLong(tally -> tally.get(what)).sum();
    }

    /** Returns how many values were read at each of the present learners. */
    public List<Long> delivered() {
        return wholeLog.delivered();
    }

    /** Returns a line for each kind of workload, with what the workload has done. */
    public List<String> summary() {
        return tallies.entrySet().stream()
                .map(kind -> String.format(Locale.ROOT, "workload   %-18s %s", kind.getKey(), kind.getValue()))
                .toList();
    }

    /** Ends all calls at once. The workloads may report failures that only the closing has caused. */
    @Override
    public void close() {
        threads.forEach(WorkloadThread::interrupt);
        connections.forEach(LocalApplication::close);
        if (balancer != null) {
            balancer.close();
        }
    }
}
