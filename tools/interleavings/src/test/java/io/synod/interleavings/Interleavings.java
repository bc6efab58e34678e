package io.synod.interleavings;

import static org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt.forClasses;

import io.synod.protocol.entry.ValueBlocks;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.jvm.agent.InstrumentationMode;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario many times under Lincheck, which lets one thread run at a time and switches threads at other places
 * in each run. A scenario fails if it throws, or if it waits for something that never happens.
 *
 * <p>In a scenario the clock stands still and no timeout ever ends a wait. So a lost wake-up is a hang, even where
 * production would recover at the next timeout. A scenario makes all its objects itself, and ends all its threads. It
 * uses neither virtual threads nor timers, since Lincheck does not schedule those.
 */
public final class Interleavings {

    private static final int RUNS = Integer.getInteger("synod.interleavings", 20);

    /** These methods of a node call threaded code. A node is a state machine, so each other call is one step. */
    private static final Set<String> CALLING_BACK = Set.of("execute", "commitHere", "stop");
    private static final Set<String> STATE_MACHINES =
            Set.of("io.synod.client.Client", "io.synod.submission.SubmissionMachine");
    /**
     * The JDK's collections are trusted, so the search spends no runs inside them. The steps inside a hash set also
     * depend on identity hashes, so that a run could not be repeated.
     */
    private static final Set<String> PLAIN_COLLECTIONS = Set.of("java.util.ArrayList", "java.util.ArrayDeque",
            "java.util.PriorityQueue", "java.util.HashSet", "java.util.HashMap.KeyIterator");
    private static final Set<String> CONCURRENT_COLLECTIONS =
            Set.of("java.util.concurrent.ConcurrentLinkedQueue", "java.util.concurrent.CopyOnWriteArrayList");

    /** Lincheck takes whatever is written to a static field for shared. */
    @SuppressWarnings("UnusedVariable") // only the write matters
    private static volatile @Nullable Object published;

    /** The steps of one thread. */
    @FunctionalInterface
    public interface Steps {
        void run() throws Exception;
    }

    /** Lincheck makes an object of this class for each run, so the scenario reaches it through a static field. */
    public static final class Subject {

        private static final AtomicInteger MADE = new AtomicInteger();
        private static volatile @Nullable Steps next;

        private final Steps scenario = Objects.requireNonNull(next);

        public Subject() {
            MADE.incrementAndGet();
        }

        public void run() throws Exception {
            scenario.run();
        }
    }

    /** Lincheck compares each run with a run of this class, which returns normally. */
    public static final class Specification {
        public void run() {}
    }

    static {
        // Lincheck would otherwise rewrite the classes for each scenario and restore them, which takes a second.
        LincheckInstrumentation.INSTANCE.attachJavaAgentStatically(ByteBuddyAgent.install());
        LincheckInstrumentation.INSTANCE.install(InstrumentationMode.MODEL_CHECKING);
        // Lincheck rewrites a class at its first direct use. It would miss the start of a thread that a factory has
        // made before that, and take the wait for that thread for a hang.
        LincheckInstrumentation.INSTANCE.ensureClassHierarchyIsTransformed(Thread.class);
        // A guarantee holds only where the caller is rewritten, and none can name the anonymous iterator of a block.
        LincheckInstrumentation.INSTANCE.ensureClassHierarchyIsTransformed(ValueBlocks.class);
    }

    private Interleavings() {}

    /**
     * Checks a scenario under as many interleavings as the property {@code synod.interleavings} says.
     *
     * @throws AssertionError with the steps of an interleaving that fails
     */
    public static synchronized void check(Steps scenario) throws NoSuchMethodException {
        Subject.next = scenario;
        Actor actor = new Actor(Subject.class.getMethod("run"), List.of());
        ModelCheckingOptions options = new ModelCheckingOptions().iterations(0).invocationsPerIteration(RUNS)
                .addCustomScenario(new ExecutionScenario(List.of(), List.of(List.of(actor)), List.of(), null))
                .sequentialSpecification(Specification.class).minimizeFailedScenario(false)
                .addGuarantee(forClasses(Interleavings.class.getName()).methods("unobserved", "threadsOf").ignore())
                // Bytes are immutable, and Lincheck throws at the kind of VarHandle that reads them.
                .addGuarantee(forClasses("io.synod.protocol.Bytes").allMethods().ignore())
                .addGuarantee(forClasses(name -> name.startsWith("io.synod.protocol.entry.ValueBlocks")).allMethods()
                        .ignore())
                .addGuarantee(forClasses("io.synod.cluster.ClientNode").methods("newRandom").ignore())
                .addGuarantee(forClasses("java.util.concurrent.CompletableFuture").methods("orTimeout").ignore())
                .addGuarantee(forClasses(PLAIN_COLLECTIONS::contains).methods(name -> !name.equals("forEach")).ignore())
                .addGuarantee(forClasses(CONCURRENT_COLLECTIONS::contains).methods(name -> !name.equals("forEach"))
                        .treatAsAtomic())
                .addGuarantee(forClasses(STATE_MACHINES::contains).allMethods().ignore())
                .addGuarantee(forClasses("io.synod.runtime.Node").methods(name -> !CALLING_BACK.contains(name))
                        .ignore());
        forbidSpuriousWakeUps(options);
        // The first run also rewrites the classes, which takes long on a busy machine. No hang needs this limit.
        options.invocationTimeout$lincheck(TimeUnit.MINUTES.toMillis(2));
        Subject.MADE.set(0);
        try {
            options.check(Subject.class);
        } catch (AssertionError e) {
            throw new AssertionError("after about " + Subject.MADE + " runs:" + e.getMessage(), e);
        }
    }

    /**
     * Lincheck lets a parked thread go on without a reason, which hides a lost wake-up, except in the methods that it
     * has muted. For {@code parkNanos} it looks at that method, and for {@code park} at the caller. Muting is internal
     * to Lincheck, so {@link InterleavingsTests} checks that it has this effect.
     */
    private static void forbidSpuriousWakeUps(ModelCheckingOptions options) {
        options.addGuarantee(forClasses("java.util.concurrent.locks.LockSupport").allMethods().mute$lincheck())
                .addGuarantee(forClasses("java.util.concurrent.CompletableFuture.Signaller").methods("block")
                        .mute$lincheck())
                .addGuarantee(forClasses("io.synod.internal.append.Callbacks").methods("awaitWake").mute$lincheck());
    }

    /** Runs the first steps on the calling thread and the others on a new thread each, and waits for all of them. */
    public static void together(Steps first, Steps... others) throws Exception {
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        Thread[] threads = new Thread[shared(others).length];
        for (int i = 0; i < others.length; i++) {
            Steps steps = others[i];
            threads[i] = new Thread(() -> {
                try {
                    steps.run();
                } catch (Exception | AssertionError e) {
                    failure.set(e);
                }
            });
            threads[i].start();
        }
        first.run();
        for (Thread thread : threads) {
            thread.join();
        }
        if (failure.get() != null) {
            throw new AssertionError(failure.get());
        }
    }

    /**
     * Tells Lincheck that several threads use an object and all that the object refers to. Lincheck does not switch
     * threads at an object that it takes for one thread's own, and it does not see an object pass to a new thread or
     * through a collection. {@link #together} does this for what its other threads use.
     */
    public static <T> T shared(T object) {
        published = object;
        return object;
    }

    /** Fails the scenario unless a claim holds. An assertion of AssertJ would add thousands of steps to each run. */
    public static void require(boolean holds, String claim) {
        if (!holds) {
            throw new AssertionError("it does not hold that " + claim);
        }
    }

    /** Makes an object whose own steps do not matter, without the cost of following them. */
    public static <T> T unobserved(Supplier<T> maker) {
        return maker.get();
    }

    /**
     * Closes an object without its bounded wait for its threads, as if that wait had run out. Lincheck would really
     * spend that time, with the other threads halted.
     */
    public static void closeWithoutWaiting(AutoCloseable closeable) throws Exception {
        Thread.currentThread().interrupt();
        closeable.close();
        Thread.interrupted();
    }

    /** Waits for the end of the thread, or of the growing list of threads, in a private field. */
    public static void awaitThreads(Object owner, String field) throws Exception {
        for (int ended = 0; ended < threadsOf(owner, field).length; ended++) {
            threadsOf(owner, field)[ended].join();
        }
    }

    private static Thread[] threadsOf(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        Object value = field.get(owner);
        return value instanceof List<?> all ? all.stream().map(Thread.class::cast).toArray(Thread[]::new)
                : new Thread[] {(Thread) value};
    }
}
