package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Position;
import io.synod.Synod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;

/**
 * Draws what happens to a service over the years. After each act the table must come to equal the log, or health must
 * be down with a command after which it does. Then nothing may warn, and a migration must not even cause an error. A
 * seed fixes the acts, but not the timing of threads.
 */
@Timeout(300)
class ProjectionLifeTests extends Shops {

    private enum Act {
        DEPLOY, ROLL_BACK, MIGRATE, RESET, RESTORE_DATABASE, RESTORE_LOG, DROP_TABLES, ERASE, KILL
    }

    /** The steps of each migration. The last one leaves a table of the former name, so that every dump still fits. */
    private static final List<List<String>> MIGRATIONS = List.of(
            List.of("ALTER TABLE shop.orders ADD note TEXT", "ALTER TABLE shop.orders DROP note"),
            List.of("CREATE INDEX ON shop.orders (text)"),
            List.of("ALTER TABLE shop.orders ENABLE ROW LEVEL SECURITY"),
            List.of("BEGIN; LOCK shop.orders; CREATE TABLE shop.copy AS SELECT * FROM shop.orders;"
                    + " DROP TABLE shop.orders; ALTER TABLE shop.copy RENAME TO orders; COMMIT"),
            List.of("ALTER TABLE shop.orders RENAME TO sales; CREATE VIEW shop.orders AS SELECT * FROM shop.sales",
                    "DROP VIEW shop.orders; ALTER TABLE shop.sales RENAME TO orders"));

    private static final Set<Act> MAY_NEED_OPERATOR =
            EnumSet.of(Act.RESTORE_DATABASE, Act.RESTORE_LOG, Act.DROP_TABLES);
    /** An operator who came at once would hide what a listener does by itself. */
    private static final Duration OPERATOR_DELAY = Duration.ofSeconds(1);

    /** One process, with connections of its own. */
    private final class Instance {
        final Synod client = connect();
        final DriverManagerDataSource own = new DriverManagerDataSource(server().url());
        final Erasing orders = new Erasing();
        final SynodListeners listeners;

        Instance() {
            orders.through = new JdbcTemplate(own);
            listeners = startAt(client, new DataSourceTransactionManager(own), orders);
        }

        void stop() {
            listeners.stop();
            client.close();
        }
    }

    private final Random random = new Random();
    private final List<Instance> instances = new ArrayList<>();
    private final List<Act> history = new ArrayList<>();
    private final List<Position> logBackups = new ArrayList<>();
    private String continues = "";
    private int revision = 1;
    private int values;

    static LongStream manySeeds() {
        Long one = Long.getLong("synod.seed");
        return one == null ? LongStream.rangeClosed(3, 14) : LongStream.of(one);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void theTableIsRightOrSaysSoAfterEachAct(long seed) throws Exception {
        live(seed, 1);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("manySeeds")
    void theTableIsRightOrSaysSoInALongLife(long seed) throws Exception {
        live(seed, 2);
    }

    @AfterEach
    void stopAll() {
        instances.forEach(Instance::stop);
        instances.clear();
    }

    private void live(long seed, int timesEach) throws Exception {
        random.setSeed(seed);
        List<Act> acts = new ArrayList<>();
        Collections.nCopies(timesEach, List.of(Act.values())).forEach(acts::addAll);
        Collections.shuffle(acts, random);
        deploy();
        settle(seed, false);
        for (Act act : acts) {
            server().client("pg_dump", "-Fc", "-f", "all" + history.size());
            logBackups.add(synod.position().join());
            history.add(act);
            write();
            perform(act, seed);
            settle(seed, MAY_NEED_OPERATOR.contains(act));
        }
    }

    private void perform(Act act, long seed) throws Exception {
        switch (act) {
            case DEPLOY, ROLL_BACK -> {
                revision = Math.max(0, revision + (act == Act.DEPLOY ? 1 : -1));
                deploy();
            }
            case MIGRATE -> migrate(seed);
            case RESET -> log.consumer("c").resetToEarliest();
            case RESTORE_DATABASE -> changeDatabase(
                    () -> server().client("pg_restore", "--clean", "--if-exists",
                            "all" + random.nextInt(history.size())));
            case RESTORE_LOG -> restoreLog();
            case DROP_TABLES -> changeDatabase(() -> jdbc.execute(random.nextBoolean() ? "DROP TABLE synod_consumers"
                    : "DROP TABLE synod_consumers, shop.orders;" + ORDERS));
            case ERASE -> {
                var _ = log.erase("s" + random.nextInt(2));
            }
            case KILL -> kill();
        }
    }

    /** Replaces the instances one by one. */
    private void deploy() {
        properties.put("revision", revision);
        for (int i = 0; i < 2; i++) {
            instances.add(new Instance());
            write();
            if (instances.size() > 2) {
                instances.removeFirst().stop();
            }
        }
    }

    private void migrate(long seed) throws InterruptedException {
        List<String> errors = lastErrors();
        List<List<String>> drawn = new ArrayList<>(MIGRATIONS);
        Collections.shuffle(drawn, random);
        for (String step : drawn.stream().flatMap(List::stream).toList()) {
            write();
            jdbc.execute(step);
            settle(seed, false);
        }
        assertThat(lastErrors()).as("seed %d after %s", seed, history).isEqualTo(errors);
    }

    private List<String> lastErrors() {
        return instances.stream().map(one -> String.valueOf(one.listeners.status("c").lastError())).toList();
    }

    private void changeDatabase(Runnable change) {
        if (random.nextBoolean()) {
            change.run();
        } else {
            stopAll();
            change.run();
            deploy();
        }
    }

    private void restoreLog() throws IOException {
        stopAll();
        Position backup = logBackups.get(random.nextInt(logBackups.size()));
        logBackups.clear();
        synod.close();
        FileSystemUtils.deleteRecursively(logDirectory.resolve("acceptor"));
        continues = backup.log() + ":" + (backup.instance() - 1) + (continues.isEmpty() ? "" : "," + continues);
        continueLog(logDirectory, continues);
        deploy();
    }

    /** Halts the owner in a transaction, so that it neither commits nor releases its consumer. */
    private void kill() throws Exception {
        CompletableFuture<Instance> victim = new CompletableFuture<>();
        Semaphore buried = new Semaphore(0);
        instances.forEach(one -> one.orders.afterWrite = _ -> {
            if (victim.complete(one)) {
                buried.acquireUninterruptibly();
                throw new IllegalStateException("killed");
            }
        });
        write();
        Instance dead = victim.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        dead.own.setUrl("jdbc:dead");
        dead.client.close();
        buried.release();
        dead.listeners.stop();
        instances.remove(dead);
        instances.add(new Instance());
    }

    private void write() {
        appendTo("s" + random.nextInt(2), values++ + " by ");
        append(values++ + " by ");
    }

    private void settle(long seed, boolean mayNeedOperator) throws InterruptedException {
        write();
        List<String> expected =
                log.streamsWithPrefix("s").read().values().stream().map(value -> value + revision).toList();
        String remedy = "'synod consumers set c earliest'";
        boolean mayReset = mayNeedOperator;
        long begun = System.nanoTime();
        long quiet = begun;
        while (!rows().equals(expected)
                || !healths().stream().allMatch(health -> health.startsWith("UP") && !health.contains("warning"))) {
            if (System.nanoTime() - begun > 2 * PATIENCE.toNanos()) {
                throw new AssertionError("seed " + seed + " after " + history + ": the table has " + rows()
                        + ", the log " + expected + ", and health is " + healths());
            }
            if (instances.stream()
                    .noneMatch(one -> String.valueOf(one.listeners.status("c").problem()).contains(remedy))) {
                quiet = System.nanoTime();
            } else if (mayReset && System.nanoTime() - quiet > OPERATOR_DELAY.toNanos()) {
                log.consumer("c").resetToEarliest();
                mayReset = false;
            }
            Thread.sleep(50);
        }
    }

    private List<String> healths() {
        return instances.stream().map(one -> health(one.listeners)).toList();
    }
}
