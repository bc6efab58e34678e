package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.Command;
import io.synod.Migration;
import io.synod.Query;
import io.synod.Replicated;
import io.synod.SynodException;
import io.synod.Version;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.seal.SealKey;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The snapshots of objects belong to the cluster, although an embedded copy stores them only at its own member. */
@Timeout(120)
@Tag("slow")
class SharedSnapshotsTests {

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final String PRICE = ObjectLayout.SNAPSHOTS + "price";
    private static final byte[] STATE = ObjectLayout.checkpointOf(new byte[] {1, 2, 3});

    interface Price {
        @Command
        void set(long amount);

        @Query
        long get();
    }

    static class InEuros implements Price {
        long amount;

        @Override
        public void set(long newAmount) {
            amount = newAmount;
        }

        @Override
        public long get() {
            return amount;
        }
    }

    /** Stands for a command that depends on its host by mistake. */
    static final class WithLocalTax extends InEuros {
        private transient long tax;

        @Override
        public void set(long newAmount) {
            amount = newAmount + tax;
        }
    }

    @Version(2)
    static final class InCents extends InEuros implements Migration {
        @Override
        public void migrate(int from, int to) {
            amount *= 100;
        }
    }

    @Version(2)
    static final class InCentsWithoutMigration extends InEuros {}

    @TempDir
    private Path directory;

    private Members members;
    private UnaryOperator<EmbeddedSynod.Builder> sealed;

    @BeforeEach
    void describe() throws IOException {
        Path keys = Files.writeString(directory.resolve("keys"), SealKey.draw(1, new Random(1)).text());
        sealed = node -> node.keyFile(keys);
        members = new Members(directory, 3);
    }

    @AfterEach
    void stop() {
        members.close();
    }

    private Replicated<Price> copyAt(int member, Price object) {
        return members.synod(member).replicate("price", Price.class, object);
    }

    private List<Long> numbers(int member, String path, String field) throws Exception {
        return Pattern.compile("\"" + field + "\":(\\d+)").matcher(members.call(member, path, null).body()).results()
                .map(found -> Long.valueOf(found.group(1))).toList();
    }

    private List<Long> checkpoints(int member, String name) throws Exception {
        return numbers(member, "/api/checkpoints?name=" + name, "instance");
    }

    /** Makes the log grow, and returns an instance that a member has delivered. */
    private long advance(int member) {
        Replicated<Counter> counter = Counter.at(members.synod(member));
        try (counter) {
            counter.call().add(1);
            return counter.applied();
        }
    }

    private HttpResponse<String> put(int member, String name, long instance, byte[] bytes, String... headers)
            throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(
                "http://127.0.0.1:" + members.httpPort(member) + "/api/checkpoints/" + instance + "?name=" + name))
                .PUT(HttpRequest.BodyPublishers.ofByteArray(bytes));
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send((headers.length == 0 ? request : request.headers(headers)).build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    /** Stores a checkpoint at the end of a member's log, and returns its instance. */
    private long store(int member, String name, byte[] bytes) throws Exception {
        long instance = advance(member);
        await().atMost(SOON).until(() -> put(member, name, instance, bytes).statusCode() == 201);
        return instance;
    }

    @Test
    void aCopyThatDiffersTakesTheStateOfTheOtherMembers() {
        members.startAll(sealed);
        List<Replicated<Price>> copies = new ArrayList<>();
        for (int member = 0; member < 3; member++) {
            WithLocalTax price = new WithLocalTax();
            price.tax = member == 2 ? 1 : 0;
            copies.add(copyAt(member, price));
            assertThat(copies.get(member).read().get()).isZero();
        }
        copies.getFirst().call().set(5);

        await().atMost(SOON).ignoreExceptionsInstanceOf(SynodException.class)
                .until(() -> copies.getLast().read().get() == 5);
    }

    /** Activates version 2 while member 2 is down, and returns when member 0 has a snapshot of that version. */
    private void migrateWithoutMember2() throws Exception {
        members.startAll(sealed);
        try (Replicated<Price> euros = copyAt(2, new InEuros())) {
            euros.call().set(5);
        }
        members.synod(2).close();
        Replicated<Price> cents = copyAt(0, new InCents());
        await().atMost(SOON).until(() -> cents.read().get() == 500);
        long activated = cents.applied();
        cents.call().set(700);
        cents.close();
        assertThat(checkpoints(0, PRICE).getLast()).isGreaterThan(activated);
    }

    @Test
    void aMemberDoesNotReplayAnActivationThatAnotherHasASnapshotOf() throws Exception {
        migrateWithoutMember2();

        members.start(2, sealed);
        assertThat(copyAt(2, new InCentsWithoutMigration()).read().get()).isEqualTo(700);
    }

    @Test
    void aCopyThatBeganWhileTheOthersWereDownTakesTheirSnapshotInsteadOfTheMigration() throws Exception {
        migrateWithoutMember2();
        members.close();

        members.start(2, sealed);
        Replicated<Price> late = copyAt(2, new InCentsWithoutMigration());
        await().atMost(SOON).until(() -> late.applied() > 0);
        members.start(0, sealed);
        members.start(1, sealed);
        await().atMost(SOON).ignoreExceptionsInstanceOf(SynodException.class)
                .until(() -> late.read().get() == 700);
    }

    @Test
    void m22NewMembersHaveAllCheckpointsWhenTheChangeIsComplete() throws Exception {
        members.start(0, node -> sealed.apply(node)
                .property("paxos.cluster.replicas", members.addresses().split(",", -1)[0]));
        long state = store(0, PRICE, STATE);
        long skips = store(0, ObjectLayout.SKIPS + "price", "1:0".getBytes(StandardCharsets.UTF_8));
        long books = store(0, "books", new byte[] {7});
        members.close();

        members.startAll(sealed);
        await().atMost(SOON).untilAsserted(() -> assertThat(members.call(0, "/actuator/members", null).body())
                .contains("\"number\":2", "\"waitsFor\":null"));
        members.synod(0).close();

        // One of the new members is enough to complete the change, and the other may take the checkpoints from it.
        await().atMost(SOON).untilAsserted(() -> {
            for (int member : new int[] {1, 2}) {
                assertThat(checkpoints(member, PRICE)).containsExactly(state);
                assertThat(checkpoints(member, ObjectLayout.SKIPS + "price")).containsExactly(skips);
                assertThat(checkpoints(member, "books")).containsExactly(books);
            }
        });
    }

    @Test
    void aMemberThatWasDownDropsAnObjectThatWasDeletedMeanwhile() throws Exception {
        members.startAll(sealed);
        long state = store(2, PRICE, STATE);
        await().atMost(SOON).untilAsserted(() -> assertThat(checkpoints(0, PRICE)).containsExactly(state));
        members.synod(2).close();
        long deletion = store(0, PRICE, ObjectLayout.checkpointOf(new byte[0]));

        members.start(2, sealed);

        await().atMost(SOON).untilAsserted(() -> assertThat(checkpoints(2, PRICE)).containsExactly(deletion));
        assertThat(checkpoints(0, PRICE)).containsExactly(deletion);
    }

    @Test
    void anUploadForAnotherLogIsRefused() throws Exception {
        members.startAll(sealed);
        long instance = store(0, "books", new byte[] {7});
        String log = members.call(0, "/api/checkpoints/latest?name=books", null).headers().firstValue("Synod-Log")
                .orElseThrow();

        HttpResponse<String> refused = put(0, PRICE, instance, STATE, "Synod-Log", "0000000000000abc");

        assertThat(refused.statusCode()).isEqualTo(409);
        assertThat(refused.body()).contains("other-log", log);
        assertThat(checkpoints(0, PRICE)).isEmpty();
        assertThat(put(0, PRICE, instance, STATE, "Synod-Log", log).statusCode()).isEqualTo(201);
    }
}
