package io.synod.acceptor;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.acceptor.setup.AcceptorRules;
import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorReplay;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.acceptor.view.AcceptorStatusChanged;
import io.synod.acceptor.view.AcceptorView;
import io.synod.acceptor.view.RejoinRemedy;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Ids;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.AcceptorBeacon.Status;
import io.synod.protocol.message.Form;
import io.synod.protocol.message.FormReply;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.RegisterLearner;
import io.synod.role.Effects;
import io.synod.role.Effects.Outgoing;
import io.synod.role.Sender;
import io.synod.role.Write;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule S10: an acceptor that lost its store never votes as if it remembered. */
class LogFormationTests {

    private static final ClusterLayout LAYOUT = new ClusterLayout(3, 1, 1, false);
    private static final int[][] ORDERS = {{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}};

    private record InFlight(int from, NodeId to, Message message) {}

    /** Three acceptors with stores, and the forms and replies between them. Everything written is durable at once. */
    private static class Cluster {
        final @Nullable Acceptor[] acceptors = new Acceptor[3];
        final AcceptorReplay[] disks = new AcceptorReplay[3];
        final List<InFlight> network = new ArrayList<>();
        final List<Outgoing> toLearners = new ArrayList<>();
        long stores;
        long nowNanos;

        void startNew(int id) {
            disks[id] = new AcceptorReplay(new StorageId(1, ++stores));
            restart(id);
        }

        void restart(int id) {
            acceptors[id] = make(AcceptorSettings.of(id, LAYOUT, Quorums.majority(3)), disks[id].recovery());
            run(id, (acceptor, effects) -> acceptor.onStart(nowNanos, effects));
        }

        void kill(int id) {
            acceptors[id] = null;
            network.removeIf(message -> message.to().equals(LAYOUT.acceptor(id)));
        }

        Acceptor make(AcceptorSettings settings, AcceptorRecovery recovered) {
            return new Acceptor(settings, recovered, new SplittableRandom(1));
        }

        /** Delivers everything, and what follows from it, for a few beacons. */
        void settle() {
            for (int interval = 0; interval < 10; interval++) {
                tick();
                while (!network.isEmpty()) {
                    deliver(network.removeFirst());
                }
            }
        }

        void tick() {
            nowNanos += 50_000_000;
            for (int id = 0; id < 3; id++) {
                run(id, (acceptor, effects) -> acceptor.onRound(nowNanos, effects));
            }
        }

        void deliver(InFlight message) {
            give(message.to().id(), new Sender(LAYOUT.acceptor(message.from()), 1), message.message());
        }

        void give(int id, Sender from, Message message) {
            run(id, (acceptor, effects) -> acceptor.onMessage(from, message, nowNanos, effects));
        }

        private void run(int id, BiConsumer<Acceptor, Effects> call) {
            Acceptor acceptor = acceptors[id];
            if (acceptor == null) {
                return;
            }
            Effects effects = new Effects();
            call.accept(acceptor, effects);
            for (Write write : effects.writes()) {
                disks[id].apply((AcceptorWrite) write);
            }
            List<Outgoing> said = new ArrayList<>(effects.now());
            said.addAll(effects.afterCommit());
            for (Outgoing outgoing : said) {
                if (outgoing.message() instanceof Form || outgoing.message() instanceof FormReply) {
                    network.add(new InFlight(id, outgoing.to(), outgoing.message()));
                } else if (outgoing.message() instanceof LearnerRegistered) {
                    toLearners.add(outgoing);
                }
            }
        }

        AcceptorView view(int id) {
            return Objects.requireNonNull(acceptors[id]).view(nowNanos);
        }

        Status status(int id) {
            return view(id).status();
        }

        void startAll() {
            for (int id = 0; id < 3; id++) {
                startNew(id);
            }
            settle();
            assertThat(List.of(status(0), status(1), status(2))).containsOnly(Status.VOTING);
        }
    }

    @Test
    void theLogIsFormedInAnyOrderOfStartsAndNotBeforeTheLast() {
        for (int[] order : ORDERS) {
            Cluster cluster = new Cluster();
            cluster.startNew(order[0]);
            cluster.settle();
            assertThat(cluster.status(order[0])).isEqualTo(Status.FORMING);
            cluster.startNew(order[1]);
            cluster.settle();
            assertThat(cluster.status(order[0])).isEqualTo(Status.FORMING);
            assertThat(cluster.status(order[1])).isEqualTo(Status.FORMING);
            assertThat(cluster.view(order[0]).reason()).contains("acceptor " + order[2]);
            cluster.startNew(order[2]);
            cluster.settle();
            Set<LogId> logs = new HashSet<>();
            for (int id = 0; id < 3; id++) {
                assertThat(cluster.status(id)).isEqualTo(Status.VOTING);
                logs.add(cluster.view(id).logId());
                assertThat(cluster.disks[id].recovery().logId().isKnown()).isTrue();
            }
            assertThat(logs).hasSize(1);
        }
    }

    @Test
    void oneThatRestartsWithItsStoreVotesAtOnce() {
        Cluster cluster = new Cluster();
        cluster.startAll();
        for (int id = 0; id < 3; id++) {
            cluster.kill(id);
        }
        cluster.restart(1);

        assertThat(cluster.status(1)).isEqualTo(Status.VOTING);
    }

    @Test
    void oneThatRestartsWithItsStoreWhileTheLogIsFormedContinues() {
        for (int[] order : ORDERS) {
            Cluster cluster = new Cluster();
            cluster.startNew(order[0]);
            cluster.startNew(order[1]);
            cluster.settle();
            cluster.kill(order[0]);
            cluster.restart(order[0]);
            cluster.startNew(order[2]);
            cluster.settle();

            assertThat(List.of(cluster.status(0), cluster.status(1), cluster.status(2))).containsOnly(Status.VOTING);
        }
    }

    @Test
    void aWipedOneStaysOutAndTheOthersContinue() {
        for (int wiped = 0; wiped < 3; wiped++) {
            Cluster cluster = new Cluster();
            cluster.startAll();
            cluster.kill(wiped);
            cluster.startNew(wiped);
            cluster.settle();

            assertThat(cluster.status(wiped)).isEqualTo(Status.OUT);
            assertThat(cluster.view(wiped).reason()).contains("it has lost what it knew");
            assertThat(cluster.status((wiped + 1) % 3)).isEqualTo(Status.VOTING);
            assertThat(cluster.status((wiped + 2) % 3)).isEqualTo(Status.VOTING);
        }
    }

    /**
     * Others believe any node of who belongs to the cluster; one that knows no log believes acceptors alone, which
     * speak when spoken to.
     */
    @Test
    void aWipedOneAsksUntilItIsToldOfTheLog() {
        Cluster cluster = new Cluster();
        cluster.startAll();
        cluster.kill(1);
        cluster.startNew(1);
        cluster.settle();
        assertThat(cluster.status(1)).isEqualTo(Status.OUT);
        cluster.tick();
        assertThat(cluster.network).anyMatch(message -> message.from() == 1 && message.message() instanceof Form);

        cluster.network.clear();
        Membership members = Membership.configured(Levels.OLDEST, LAYOUT, Quorums.majority(3), 1)
                .formed(List.of(new StorageId(1, 1), new StorageId(1, 2), new StorageId(1, 3)));
        cluster.run(1,
                (acceptor, effects) -> acceptor.onMemberships(Memberships.formed(members, null), cluster.nowNanos,
                        effects));
        cluster.tick();
        assertThat(cluster.status(1)).isEqualTo(Status.OUT);
        assertThat(cluster.network).noneMatch(message -> message.from() == 1);
    }

    @Test
    void twoWipedWaitForTheThirdAndStayOutWhenItComes() {
        for (int[] order : ORDERS) {
            Cluster cluster = new Cluster();
            cluster.startAll();
            for (int id = 0; id < 3; id++) {
                cluster.kill(id);
            }
            cluster.startNew(order[0]);
            cluster.startNew(order[1]);
            cluster.settle();
            assertThat(cluster.status(order[0])).isEqualTo(Status.FORMING);
            assertThat(cluster.status(order[1])).isEqualTo(Status.FORMING);
            assertThat(cluster.view(order[0]).reason()).startsWith("waits for acceptor ").contains("" + order[2]);

            cluster.restart(order[2]);
            cluster.settle();
            assertThat(cluster.status(order[0])).isEqualTo(Status.OUT);
            assertThat(cluster.status(order[1])).isEqualTo(Status.OUT);
            assertThat(cluster.status(order[2])).isEqualTo(Status.VOTING);
        }
    }

    @Test
    void whatAWipedOneNotedKeepsTheOthersOutWhenTheyAreWipedLater() {
        Cluster cluster = new Cluster();
        cluster.startAll();
        cluster.kill(1);
        cluster.kill(0);
        cluster.startNew(0);
        cluster.settle();
        assertThat(cluster.status(0)).isEqualTo(Status.OUT);
        cluster.kill(0);
        cluster.kill(2);
        for (int id = 1; id < 3; id++) {
            cluster.startNew(id);
        }
        cluster.restart(0);
        cluster.settle();

        assertThat(List.of(cluster.status(0), cluster.status(1), cluster.status(2))).doesNotContain(Status.VOTING);
    }

    @Test
    void formingByAMajorityWouldLetTwoWipedOnesForget() {
        Cluster cluster = new Cluster() {
            @Override
            Acceptor make(AcceptorSettings settings, AcceptorRecovery recovered) {
                return new Acceptor(settings, recovered, new SplittableRandom(1), new AcceptorRules() {
                    @Override
                    public boolean completesForming(int othersAgreed, int others) {
                        return othersAgreed + 1 > (others + 1) / 2;
                    }
                });
            }
        };
        cluster.startNew(0);
        cluster.startNew(1);
        cluster.settle();

        assertThat(cluster.status(0)).isEqualTo(Status.VOTING);
    }

    @Test
    void whenAllAreWipedALearnerThatDeliveredKeepsThemOut() {
        Cluster cluster = new Cluster();
        cluster.startAll();
        LogId log = cluster.view(0).logId();
        for (int id = 0; id < 3; id++) {
            cluster.kill(id);
        }
        Sender learner = new Sender(LAYOUT.learner(0), 9);
        cluster.startNew(0);
        cluster.give(0, learner, new RegisterLearner(log, 12, true, false));
        assertThat(cluster.status(0)).isEqualTo(Status.FORMING);
        cluster.startNew(1);
        cluster.startNew(2);
        cluster.settle();

        // The others are told by acceptor 0, before the learner registers with them.
        for (int id = 0; id < 3; id++) {
            assertThat(cluster.status(id)).isEqualTo(Status.OUT);
            assertThat(cluster.view(id).reason()).contains(log.toString());
        }
    }

    /** As when the only learner was away while all acceptors lost their stores. */
    @Test
    void learnersThatDeliveredInAnotherLogStopAnAcceptorInWhoseLogNobodyDid() {
        Cluster cluster = new Cluster();
        cluster.startAll();
        Sender learner = new Sender(LAYOUT.learner(0), 9);
        cluster.give(0, learner, new RegisterLearner(new LogId(5), 0, true, false));
        assertThat(cluster.status(0)).isEqualTo(Status.VOTING);
        cluster.give(0, new Sender(NodeId.client(8), 8), new RegisterLearner(new LogId(5), 3, true, false));
        assertThat(cluster.status(0)).isEqualTo(Status.VOTING);

        cluster.give(0, learner, new RegisterLearner(new LogId(5), 3, true, false));
        assertThat(cluster.status(0)).isEqualTo(Status.OUT);
        assertThat(cluster.view(0).reason()).contains("learner 0").contains(new LogId(5).toString())
                .contains("empty none");
    }

    /**
     * One after the other of two learners is started on the store of another log; the first has an empty one by then.
     */
    @Test
    void aLearnerThatBeginsAnewIsOfNoOtherLogAnyMore() {
        ClusterLayout layout = new ClusterLayout(1, 1, 2, false);
        Acceptor acceptor = new Acceptor(AcceptorSettings.of(0, layout, Quorums.majority(1)),
                AcceptorRecovery.empty(new StorageId(1, 1)), new SplittableRandom(1));
        Effects effects = new Effects();
        acceptor.onStart(1, effects);
        acceptor.onMessage(new Sender(layout.learner(0), 9), new RegisterLearner(new LogId(5), 3, true, false), 1,
                effects);
        acceptor.onMessage(new Sender(layout.learner(0), 10), new RegisterLearner(LogId.UNKNOWN, 0, true, false), 1,
                effects);
        acceptor.onMessage(new Sender(layout.learner(1), 9), new RegisterLearner(new LogId(6), 3, true, false), 1,
                effects);
        assertThat(acceptor.view(1).status()).isEqualTo(Status.VOTING);
        acceptor.onMessage(new Sender(layout.learner(0), 11), new RegisterLearner(new LogId(5), 3, true, false), 1,
                effects);
        assertThat(acceptor.view(1).status()).isEqualTo(Status.OUT);
    }

    /** Told to rejoin, all acceptors would give up what they know, and none could let another in. */
    @Test
    void oneThatIsOutForLearnersHasLostNothingAndDoesNotRejoin() {
        Cluster cluster = new Cluster();
        cluster.startAll();
        cluster.give(0, new Sender(LAYOUT.learner(0), 9), new RegisterLearner(new LogId(5), 3, true, false));
        StorageId own = cluster.view(0).storageId();
        cluster.run(0, (acceptor, effects) -> assertThat(acceptor.rejoin(1, effects))
                .contains("it has lost nothing", "learner 0 has delivered in log"));
        assertThat(cluster.view(0).storageId()).isEqualTo(own);
        assertThat(cluster.view(0).status()).isEqualTo(Status.OUT);
    }

    @Test
    void oneThatIsOutForLearnersVotesAgainOnceALearnerHasItsLog() {
        Cluster cluster = new Cluster();
        cluster.startAll();
        LogId own = cluster.view(0).logId();
        cluster.give(0, new Sender(LAYOUT.learner(0), 9), new RegisterLearner(new LogId(5), 3, true, false));
        cluster.give(0, new Sender(LAYOUT.learner(0), 10), new RegisterLearner(new LogId(6), 3, true, false));
        cluster.give(0, new Sender(LAYOUT.learner(0), 11), new RegisterLearner(LogId.UNKNOWN, 0, true, false));
        cluster.give(0, new Sender(NodeId.client(8), 8), new RegisterLearner(new LogId(5), 3, true, false));
        assertThat(cluster.status(0)).isEqualTo(Status.OUT);

        cluster.give(0, new Sender(LAYOUT.learner(0), 12), new RegisterLearner(own, 3, true, false));

        assertThat(cluster.status(0)).isEqualTo(Status.VOTING);
        assertThat(cluster.view(0).registered()).as("the client of another log gets no votes").hasSize(1);
    }

    @Test
    void aLearnerThatIsStartedOnTheStoreOfAnotherLogStopsNoAcceptor() {
        Cluster cluster = new Cluster();
        cluster.startAll();
        cluster.give(0, new Sender(LAYOUT.learner(0), 9), new RegisterLearner(cluster.view(0).logId(), 3, true, false));
        cluster.give(0, new Sender(LAYOUT.learner(0), 10), new RegisterLearner(new LogId(5), 3, true, false));
        assertThat(cluster.status(0)).isEqualTo(Status.VOTING);
    }

    @Test
    void learnersThatRegisterTooEarlyAreConfirmedWhenTheLogIsFormed() {
        Cluster cluster = new Cluster();
        cluster.startNew(0);
        cluster.give(0, new Sender(LAYOUT.learner(0), 9), new RegisterLearner(LogId.UNKNOWN, 0, true, false));
        assertThat(cluster.toLearners).isEmpty();
        cluster.startNew(1);
        cluster.startNew(2);
        cluster.settle();

        assertThat(cluster.toLearners).containsExactly(new Outgoing(LAYOUT.learner(0),
                new LearnerRegistered(cluster.view(0).logId(), 0, 0, true), false));
    }

    @Test
    void nobodyWaitsForAnIdThatIsFree() {
        ClusterLayout layout = new ClusterLayout(Ids.of(List.of(0, 2)), Ids.below(1), Ids.below(1), false);
        AcceptorSettings settings = AcceptorSettings.of(0, layout, Quorums.majority(2));
        StorageId own = new StorageId(1, 4);
        StorageId other = new StorageId(1, 5);
        Acceptor acceptor = new Acceptor(settings, AcceptorRecovery.empty(own), new SplittableRandom(1));
        Effects effects = new Effects();
        acceptor.onStart(0, effects);
        assertThat(acceptor.view(0).reason()).isEqualTo("waits for acceptor 2");

        LogId log = settings.configured(Levels.OLDEST).formed(List.of(own, StorageId.UNKNOWN, other)).logId();
        acceptor.onMessage(new Sender(layout.acceptor(2), 1), new FormReply(own, other, log), 0, effects);

        assertThat(acceptor.view(0).status()).isEqualTo(Status.VOTING);
    }

    @Test
    void theOnlyAcceptorFormsItsLogAtOnce() {
        AcceptorSettings settings = AcceptorSettings.of(0, new ClusterLayout(1, 1, 0, false), Quorums.majority(1));
        StorageId store = new StorageId(1, 4);
        Acceptor acceptor = new Acceptor(settings, AcceptorRecovery.empty(store), new SplittableRandom(1));
        Effects effects = new Effects();
        acceptor.onStart(0, effects);

        assertThat(acceptor.view(0).status()).isEqualTo(Status.VOTING);
        assertThat(effects.writes()).containsExactly(
                new AcceptorWrite.LogFormed(settings.configured(Levels.OLDEST).formed(List.of(store)).logId()));
        assertThat(effects.memberships()).isNotNull();
    }

    @Test
    void theStatusIsHandedToTheServiceWheneverItChanges() {
        Acceptor acceptor = new Acceptor(AcceptorSettings.of(0, LAYOUT, Quorums.majority(3)),
                AcceptorRecovery.empty(new StorageId(1, 4)), new SplittableRandom(1));
        Effects effects = new Effects();
        acceptor.onStart(0, effects);
        assertThat(effects.outputs())
                .containsExactly(new AcceptorStatusChanged(Status.FORMING, "waits for acceptor 1, acceptor 2",
                        RejoinRemedy.NONE));
        effects.clear();
        acceptor.onMessage(new Sender(LAYOUT.acceptor(1), 1),
                new FormReply(new StorageId(1, 3), new StorageId(1, 7), LogId.UNKNOWN), 0, effects);

        assertThat(effects.outputs()).containsExactly(new AcceptorStatusChanged(Status.OUT,
                "acceptor 1 knew this acceptor by storage id 1:3, now it is 1:4: it has lost what it knew",
                RejoinRemedy.REJOIN));
    }

    /**
     * Starts, kills, wipes and restarts at random, under loss, duplication and reordering. All that vote agree on the
     * log, and no acceptor ever votes with two stores.
     */
    @Test
    @Tag("slow")
    void noTwoVoteInDifferentLogsAndNoneVotesWithTwoStores() {
        int formed = 0;
        for (int seed = 0; seed < 3_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Cluster cluster = new Cluster();
            Set<LogId> logs = new HashSet<>();
            List<Set<StorageId>> voted = List.of(new HashSet<>(), new HashSet<>(), new HashSet<>());
            int wipes = random.nextInt(4);
            for (int step = 0; step < 120; step++) {
                int id = random.nextInt(3);
                int choice = random.nextInt(100);
                if (cluster.acceptors[id] == null && cluster.disks[id] == null) {
                    cluster.startNew(id);
                } else if (cluster.acceptors[id] == null) {
                    // Not all at a time: no acceptor could notice that.
                    boolean another =
                            cluster.acceptors[(id + 1) % 3] != null || cluster.acceptors[(id + 2) % 3] != null;
                    if (wipes > 0 && another && random.nextInt(3) == 0 && wipedLast(cluster, id)) {
                        wipes--;
                        cluster.startNew(id);
                    } else {
                        cluster.restart(id);
                    }
                } else if (choice < 5) {
                    cluster.kill(id);
                } else if (choice < 20) {
                    cluster.tick();
                } else if (!cluster.network.isEmpty()) {
                    int index = random.nextInt(cluster.network.size());
                    InFlight message = cluster.network.get(index);
                    if (choice < 80) {
                        cluster.network.remove(index);
                    }
                    if (choice < 90) {
                        cluster.deliver(message);
                    }
                }
                for (int i = 0; i < 3; i++) {
                    if (cluster.acceptors[i] != null && cluster.status(i) == Status.VOTING) {
                        logs.add(cluster.view(i).logId());
                        voted.get(i).add(cluster.view(i).storageId());
                        assertThat(voted.get(i)).as("stores with which acceptor %s votes, seed %s", i, seed).hasSize(1);
                    }
                }
                assertThat(logs).as("logs voted in, seed %s", seed).hasSizeLessThan(2);
            }
            formed += logs.size();
        }
        assertThat(formed).isGreaterThan(500);
    }

    /** At least one acceptor keeps its first store, so that somebody remembers. */
    private static boolean wipedLast(Cluster cluster, int id) {
        for (int i = 0; i < 3; i++) {
            AcceptorReplay disk = cluster.disks[i];
            if (i != id && disk != null && disk.recovery().storageId().random() <= 3) {
                return true;
            }
        }
        return false;
    }

    @Test
    void aLogThatContinuesAnotherBeginsAfterWhatItTakesOver() {
        Continuation former = new Continuation(new LogId(0xF00D), 41);
        Cluster cluster = new Cluster() {
            @Override
            Acceptor make(AcceptorSettings settings, AcceptorRecovery recovered) {
                return super.make(settings.withContinuation(former), recovered);
            }
        };
        for (int id = 0; id < 3; id++) {
            cluster.startNew(id);
        }
        // A learner that is started with its former configuration does not know that its log has ended.
        cluster.give(0, new Sender(LAYOUT.learner(0), 9), new RegisterLearner(former.log(), 41, true, false));
        cluster.settle();
        for (int id = 0; id < 3; id++) {
            AcceptorView view = Objects.requireNonNull(cluster.acceptors[id]).view(cluster.nowNanos);
            assertThat(view.status()).isEqualTo(Status.VOTING);
            assertThat(view.trimPoint()).isEqualTo(41);
            assertThat(cluster.disks[id].recovery().trimPoint()).isEqualTo(41);
        }
    }

    @Test
    void aStoreWithoutMembershipsKeepsWhatItsLogContinues() {
        Continuation former = new Continuation(new LogId(0xF00D), 41);
        Cluster cluster = new Cluster() {
            @Override
            Acceptor make(AcceptorSettings settings, AcceptorRecovery recovered) {
                return super.make(settings.withContinuation(former), recovered);
            }
        };
        for (int id = 0; id < 3; id++) {
            cluster.startNew(id);
        }
        cluster.settle();
        AcceptorRecovery recovered = cluster.disks[0].recovery();
        assertThat(recovered.memberships()).isNull();
        Effects effects = new Effects();

        new Acceptor(AcceptorSettings.of(0, LAYOUT, Quorums.majority(3)).withContinuation(former), recovered,
                new SplittableRandom(1)).onStart(0, effects);

        assertThat(Objects.requireNonNull(effects.memberships()).continues()).isEqualTo(former.log());
    }

    @Test
    void acceptorsThatTakeOverDifferentlyFormNoLog() {
        Cluster cluster = new Cluster() {
            @Override
            Acceptor make(AcceptorSettings settings, AcceptorRecovery recovered) {
                return super.make(
                        settings.withContinuation(new Continuation(new LogId(0xF00D), settings.id() == 2 ? 42 : 41)),
                        recovered);
            }
        };
        for (int id = 0; id < 3; id++) {
            cluster.startNew(id);
        }
        cluster.settle();
        assertThat(cluster.acceptors)
                .noneMatch(acceptor -> Objects.requireNonNull(acceptor).view(0).status() == Status.VOTING);
    }

    /** As when destroyed acceptors come back from a copy, after the log was continued without them, once or twice. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void acceptorsOfALogThatIsContinuedDecideNothingAnyMore(boolean twice) {
        Cluster cluster = new Cluster() {
            @Override
            Acceptor make(AcceptorSettings settings, AcceptorRecovery recovered) {
                if (!recovered.logId().isKnown()) {
                    return super.make(settings, recovered);
                }
                Continuation once = new Continuation(recovered.logId(), 41);
                return super.make(
                        settings.withContinuation(twice ? new Continuation(new LogId(0xF00D), 60, once) : once),
                        recovered);
            }
        };
        cluster.startAll();
        for (int id = 0; id < 3; id++) {
            cluster.kill(id);
            cluster.restart(id);
        }
        cluster.settle();
        for (int id = 0; id < 3; id++) {
            assertThat(cluster.status(id)).isEqualTo(Status.OUT);
            assertThat(cluster.view(id).reason()).contains("ended at instance 41");
            assertThat(cluster.view(id).logId()).as("the log that it names to learners").isEqualTo(LogId.UNKNOWN);
            cluster.run(id,
                    (acceptor, effects) -> assertThat(acceptor.rejoin(1, effects)).contains("move the folder"));
        }
    }

    private static Cluster formingAt(int... levels) {
        Cluster cluster = new Cluster() {
            @Override
            Acceptor make(AcceptorSettings settings, AcceptorRecovery recovered) {
                return super.make(settings.withFormingLevel(levels[settings.id()]), recovered);
            }
        };
        IntStream.range(0, 3).forEach(cluster::startNew);
        cluster.settle();
        return cluster;
    }

    @Test
    void acceptorsThatFormAtDifferentLevelsFormNoLogAndSayWhy() {
        Cluster cluster = formingAt(Levels.LINKS, Levels.LINKS, Levels.OLDEST);

        List<AcceptorView> views =
                Stream.of(cluster.acceptors).map(each -> Objects.requireNonNull(each).view(0)).toList();
        assertThat(views).noneMatch(view -> view.logId().isKnown())
                .anyMatch(view -> view.reason().contains("paxos.cluster.forming-level"));
    }

    @Test
    void acceptorsThatCannotAgreeOnALogRefuseToRejoin() {
        Cluster cluster = formingAt(Levels.LINKS, Levels.LINKS, Levels.OLDEST);

        cluster.run(0, (acceptor, effects) -> assertThat(acceptor.rejoin(1, effects)).contains("knows of no log"));

        assertThat(cluster.status(0)).isEqualTo(Status.OUT);
    }

    @Test
    void anAcceptorThatStayedOutForTheMistakeOfAnotherVotesOnceThatOneIsCorrected() {
        int[] levels = {Levels.LINKS, Levels.LINKS, Levels.OLDEST};
        Cluster cluster = formingAt(levels);
        levels[2] = Levels.LINKS;
        cluster.restart(2);
        cluster.settle();
        assertThat(cluster.status(2)).isEqualTo(Status.VOTING);
        assertThat(cluster.status(0)).isEqualTo(Status.OUT);

        Memberships formed = Memberships.formed(Membership.configured(Levels.LINKS, LAYOUT, Quorums.majority(3), 1)
                .formed(List.of(new StorageId(1, 1), new StorageId(1, 2), new StorageId(1, 3))), null);
        cluster.run(0, (acceptor, effects) -> acceptor.onMemberships(formed, 1, effects));

        assertThat(cluster.status(0)).isEqualTo(Status.VOTING);
        assertThat(cluster.view(0).logId()).isEqualTo(cluster.view(2).logId());
    }

    @ParameterizedTest
    @CsvSource({"2, 3", "3, 2"})
    void aStoreWithoutMembershipsKeepsTheLevelThatItsLogWasFormedAt(int formed, int configured) {
        Cluster cluster = formingAt(formed, formed, formed);
        AcceptorRecovery recovered = cluster.disks[0].recovery();
        assertThat(recovered.memberships()).isNull();
        Effects effects = new Effects();

        new Acceptor(AcceptorSettings.of(0, LAYOUT, Quorums.majority(3)).withFormingLevel(configured), recovered,
                new SplittableRandom(1)).onStart(0, effects);

        Memberships adopted = Objects.requireNonNull(effects.memberships());
        assertThat(adopted.newest().level()).isEqualTo(formed);
        assertThat(adopted.logId()).isEqualTo(recovered.logId());
    }
}
