package io.synod.peers;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.synod.Aggregate;
import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.Synod;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The application of the benchmark {@code round-trips}. Its arguments are three replicas of Synod, the first port of
 * etcd, and the URL of PostgreSQL.
 */
public final class RoundTripsClient {

    private static final double ROUND_TRIP_NANOS = 80e6;
    private static final int CALLS = 7;

    private final List<String> rows = new ArrayList<>(List.of("| append |", "| command on a kept state |",
            "| read, decide and append |", "| a conflict is reported |", "| linearizable read |",
            "| connect, and one append |"));

    private RoundTripsClient() {}

    public static void main(String[] arguments) throws Exception {
        RoundTripsClient table = new RoundTripsClient();
        for (int id = 0; id < 3; id++) {
            table.addSynod("synod://" + arguments[id], "account-" + id);
        }
        for (int id = 0; id < 3; id++) {
            table.addEtcd("http://127.0.0.1:" + (Integer.parseInt(arguments[3]) + id), id);
        }
        table.addPostgres(arguments[4]);
        System.out.println("| round trips | Synod 0 | 1 | 2 | etcd 0 | 1 | 2 | PostgreSQL |\n|" + "---|".repeat(8));
        table.rows.forEach(System.out::println);
        System.exit(0);
    }

    private void addSynod(String url, String stream) throws Exception {
        try (Synod synod = Synod.connect(url)) {
            Log<String> log = synod.log(Codec.TEXT);
            Aggregate<Long, String> counts = log.aggregateFrom(() -> 0L, (count, _) -> count + 1);
            Append<String> event = Append.of("event").to(stream);
            Append<String> outdated = event.ifUnchanged(log.stream(stream).read());
            addColumn(() -> log.append(event).get(),
                    () -> counts.update(stream, UUID.randomUUID().toString(), _ -> event),
                    () -> log.stream(stream).update(_ -> event),
                    () -> log.append(outdated).handle((_, conflict) -> conflict != null).get(),
                    () -> log.stream(stream).read(), () -> {
                        try (Synod fresh = Synod.connect(url)) {
                            return fresh.log(Codec.TEXT).append(event).get();
                        }
                    });
        }
    }

    private void addEtcd(String url, int id) throws Exception {
        try (Client client = Client.builder().endpoints(url).build()) {
            KV keys = client.getKVClient();
            ByteSequence key = ByteSequence.from(new byte[] {1, (byte) id});
            AtomicLong kept = new AtomicLong(CALLS);
            addColumn(() -> keys.put(key, key).get(), () -> putIf(keys, key, kept.getAndIncrement()),
                    () -> putIf(keys, key, keys.get(key).get().getKvs().getFirst().getVersion()),
                    () -> !putIf(keys, key, 0), () -> keys.get(key).get(), () -> {
                        try (Client fresh = Client.builder().endpoints(url).build()) {
                            return fresh.getKVClient().put(key, key).get();
                        }
                    });
        }
    }

    private static boolean putIf(KV keys, ByteSequence key, long version) throws Exception {
        return keys.txn().If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.version(version)))
                .Then(Op.put(key, key, PutOption.DEFAULT)).commit().get().isSucceeded();
    }

    private void addPostgres(String url) throws Exception {
        try (Connection connection = DriverManager.getConnection(url); Statement sql = connection.createStatement()) {
            sql.execute("create table events (version serial primary key)");
            String insert = "insert into events default values";
            String select = "select * from events";
            addColumn(() -> sql.executeUpdate(insert), () -> sql.executeUpdate(insert + " on conflict do nothing"),
                    () -> sql.execute(select) && sql.executeUpdate(insert) == 1,
                    () -> sql.executeUpdate("insert into events values (1) on conflict do nothing") == 0,
                    () -> sql.execute(select), () -> {
                        try (Connection fresh = DriverManager.getConnection(url)) {
                            return fresh.createStatement().executeUpdate(insert);
                        }
                    });
        }
    }

    /** @param calls one for each row; it returns false if its outcome is not the one that the row names */
    private void addColumn(Callable<?>... calls) throws Exception {
        for (int row = 0; row < calls.length; row++) {
            double[] trips = new double[CALLS];
            for (int turn = 0; turn < CALLS; turn++) {
                long begunNanos = System.nanoTime();
                if (Boolean.FALSE.equals(calls[row].call())) {
                    throw new IllegalStateException("a wrong outcome in the row " + rows.get(row));
                }
                trips[turn] = (System.nanoTime() - begunNanos) / ROUND_TRIP_NANOS;
            }
            Arrays.sort(trips);
            rows.set(row, rows.get(row) + String.format(Locale.ROOT, " %.1f |", trips[CALLS / 2]));
        }
    }
}
