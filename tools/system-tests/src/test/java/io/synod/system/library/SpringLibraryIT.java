package io.synod.system.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Codec;
import io.synod.Log;
import io.synod.Synod;
import io.synod.lock.Locks;
import io.synod.spring.LogMessageHandler;
import io.synod.spring.LogMessageProducer;
import io.synod.spring.SynodLock;
import io.synod.spring.SynodLockRegistry;
import io.synod.spring.SynodMetadataStore;
import io.synod.system.support.Await;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.integration.channel.DirectChannel;
import org.springframework.integration.metadata.MetadataStoreListenerAdapter;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.messaging.support.GenericMessage;

/** What Spring Integration's users look for, between two processes' connections to a cluster. */
@Tag(Tags.LIBRARY)
@Isolated("its locks have short leases")
@ParameterizedClass(name = "by URL: {0}")
@ValueSource(booleans = {true, false})
class SpringLibraryIT {

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Duration LEASE = Duration.ofSeconds(1);

    @TempDir
    private static Path directory;

    @SuppressWarnings("NullAway.Init") // it is set before each invocation of the class
    private static ProcessCluster cluster;

    @Parameter
    private boolean isByUrl;

    @BeforeParameterizedClassInvocation
    static void start() throws IOException {
        cluster = ProcessCluster.up(Files.createTempDirectory(directory, "cluster"), "--memory", "--replicas", "1");
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        cluster.close();
    }

    private Synod connect() {
        return isByUrl ? Synod.connect("synod://127.0.0.1:" + cluster.httpPort("replica-0"))
                : Synod.connect(cluster.synod().data().resolve("cluster.properties"));
    }

    private static LockRegistryLeaderInitiator candidate(SynodLockRegistry registry) {
        LockRegistryLeaderInitiator initiator = new LockRegistryLeaderInitiator(registry);
        initiator.setHeartBeatMillis(100);
        initiator.setBusyWaitMillis(50);
        initiator.setApplicationEventPublisher(_ -> {});
        initiator.start();
        return initiator;
    }

    @Test
    void oneOfTwoProcessesLeadsAndTheOtherTakesOver() {
        Synod one = connect();
        try (Synod two = connect(); SynodLockRegistry there = new SynodLockRegistry(new Locks(two, "leaders"), LEASE)) {
            SynodLockRegistry here = new SynodLockRegistry(new Locks(one, "leaders"), LEASE);
            LockRegistryLeaderInitiator first = candidate(here);
            Await.until("the first leads", SOON, () -> first.getContext().isLeader());
            LockRegistryLeaderInitiator second = candidate(there);
            Await.until("the second has asked more than once", SOON, () -> there.obtain("x").tryLock());
            assertThat(second.getContext().isLeader()).isFalse();
            // As if its process had died: nobody renews what it holds, and nobody lets it go.
            one.close();
            Await.until("the second leads", SOON, () -> second.getContext().isLeader());
            first.stop();
            second.stop();
        }
    }

    @Test
    @SuppressWarnings("LockNotBeforeTry") // a test that fails ends its cluster
    void aThreadLocksAgainAndOthersWait() throws Exception {
        try (Synod one = connect(); Synod two = connect();
                SynodLockRegistry registry = new SynodLockRegistry(new Locks(one, "threads"), LEASE);
                SynodLockRegistry there = new SynodLockRegistry(new Locks(two, "threads"), LEASE)) {
            SynodLock lock = registry.obtain("a");
            lock.lock();
            long fencingNumber = lock.fencingNumber();
            assertThat(registry.obtain("a").tryLock()).isTrue();
            lock.unlock();
            Thread other = Thread.startVirtualThread(() -> {
                lock.lock();
                assertThat(lock.fencingNumber()).isGreaterThan(fencingNumber);
                lock.unlock();
            });
            // It would take over from a holder of which it has seen no renewal for a lease.
            assertThat(there.obtain("a").tryLock(LEASE.multipliedBy(2).toMillis(), TimeUnit.MILLISECONDS)).isFalse();
            assertThat(other.isAlive()).isTrue();
            lock.unlock();
            other.join(SOON);
            assertThat(other.isAlive()).isFalse();
        }
    }

    @Test
    void processesShareWhatTheyKeepInTheMetadataStore() {
        List<String> told = new CopyOnWriteArrayList<>();
        try (Synod one = connect(); Synod two = connect();
                SynodMetadataStore here = new SynodMetadataStore(one, "metadata");
                SynodMetadataStore there = new SynodMetadataStore(two, "metadata")) {
            there.addListener(new MetadataStoreListenerAdapter() {
                @Override
                public void onAdd(String key, String value) {
                    told.add(key + "=" + value);
                }

                @Override
                public void onRemove(String key, String value) {
                    told.add(key + " gone");
                }
            });
            assertThat(here.putIfAbsent("a", "1")).isNull();
            assertThat(there.putIfAbsent("a", "2")).isEqualTo("1");
            assertThat(there.replace("a", "1", "3")).isTrue();
            assertThat(here.get("a")).isEqualTo("3");
            assertThat(here.remove("a")).isEqualTo("3");
            Await.until("the listener was told", SOON, () -> told.equals(List.of("a=1", "a gone")), () -> told);
        }
    }

    @Test
    void messagesGoThroughTheLogAndAReaderGoesOnWhereItWas() {
        try (Synod synod = connect(); SynodMetadataStore positions = new SynodMetadataStore(synod, "positions")) {
            Log<String> log = synod.log(Codec.TEXT);
            LogMessageHandler<String> out = new LogMessageHandler<>(log, String.class);
            List<Object> received = new CopyOnWriteArrayList<>();
            for (int life = 1; life <= 2; life++) {
                LogMessageProducer<String> in = producer(log, positions, received);
                for (int i = 0; i < 10; i++) {
                    out.handleMessage(new GenericMessage<>(life + "-" + i,
                            Map.of(LogMessageHandler.KEY, "message-" + life + "-" + i)));
                }
                String last = life + "-9";
                Await.until(last + " is received", SOON, () -> received.contains(last), () -> received);
                in.stop();
            }
            assertThat(received).filteredOn(text -> text.toString().startsWith("2-")).hasSize(10).isSorted();
        }
    }

    private static LogMessageProducer<String> producer(Log<String> log, SynodMetadataStore positions,
            List<Object> received) {
        LogMessageProducer<String> in = new LogMessageProducer<>(log, positions, "reader");
        DirectChannel channel = new DirectChannel();
        channel.subscribe(message -> received.add(message.getPayload()));
        in.setOutputChannel(channel);
        GenericApplicationContext context = new GenericApplicationContext();
        context.refresh();
        in.setBeanFactory(context);
        in.afterPropertiesSet();
        in.start();
        return in;
    }
}
