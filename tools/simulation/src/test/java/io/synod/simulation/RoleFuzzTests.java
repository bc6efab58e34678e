package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.acceptor.Acceptor;
import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.client.Client;
import io.synod.client.ClientSettings;
import io.synod.learner.Learner;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.learner.setup.LearnerSettings;
import io.synod.proposer.Proposer;
import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.Ballot;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.protocol.codec.DatagramReader;
import io.synod.protocol.codec.DatagramWriter;
import io.synod.protocol.codec.MessageSize;
import io.synod.protocol.codec.SenderHeader;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.Form;
import io.synod.protocol.message.FormReply;
import io.synod.protocol.message.Heartbeat;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.Prepare;
import io.synod.protocol.message.PromisePage;
import io.synod.role.Effects;
import io.synod.role.Role;
import io.synod.role.Routing;
import io.synod.role.Sender;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No datagram makes a role throw, whatever its messages contradict, and every decoder accepts what a role sends. */
@Tag("slow")
class RoleFuzzTests {

    static final long INCARNATION = 5;
    static final long CLIENT_INCARNATION = 900;

    private static final int SEEDS = 400;
    private static final int STEPS = 400;
    private static final long MILLIS = 1_000_000L;
    private static final ClusterLayout LAYOUT = new ClusterLayout(3, 3, 2, false);
    private static final Quorums QUORUMS = Quorums.majority(3);
    private static final List<StorageId> STORAGE_IDS =
            List.of(new StorageId(1, 5), new StorageId(1, 1), new StorageId(1, 2));
    private static final LogId LOG = Membership.configured(Levels.OLDEST, LAYOUT, QUORUMS, 2)
            .formed(STORAGE_IDS).logId();

    @ParameterizedTest
    @EnumSource(RoleType.class)
    void noMessageMakesARoleThrow(RoleType type) {
        long taken = 0;
        long effects = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            Fuzz fuzz = new Fuzz(type, seed);
            fuzz.run();
            taken += fuzz.taken;
            effects += fuzz.effectsSeen;
        }
        assertThat(taken).as("messages that the role took").isGreaterThan(SEEDS * STEPS / 2);
        assertThat(effects).as("effects that it recorded").isGreaterThan(SEEDS * 10L);
    }

    /** One role under one stream of messages. */
    private static final class Fuzz {

        private final long seed;
        private final Random random;
        private final RandomMessages messages;
        private final Role role;
        private final Effects effects = new Effects();
        private long nowNanos = MILLIS;
        private @Nullable Message last;
        private int elections;
        private long taken;
        private long effectsSeen;

        Fuzz(RoleType type, long seed) {
            this.seed = seed;
            this.random = new Random(seed);
            this.messages = new RandomMessages(random, LOG);
            this.role = switch (type) {
                case ACCEPTOR -> new Acceptor(
                        AcceptorSettings.of(0, LAYOUT, QUORUMS),
                        AcceptorRecovery.empty(STORAGE_IDS.getFirst()),
                        random);
                case PROPOSER -> new Proposer(ProposerSettings.of(0, LAYOUT, QUORUMS), INCARNATION, random);
                case LEARNER ->
                        new Learner(
                                LearnerSettings.of(0, LAYOUT, QUORUMS),
                                LearnerRecovery.empty(new StorageId(1, 9)),
                                random);
                case CLIENT -> new Client(ClientSettings.of(LAYOUT, QUORUMS), random);
            };
        }

        void run() {
            try {
                role.onStart(nowNanos, effects);
                if (role.type() == RoleType.PROPOSER) {
                    role.onMemberships(
                            Memberships.configured(LOG, Membership.configured(Levels.OLDEST, LAYOUT, QUORUMS, 1)),
                            nowNanos, effects);
                }
                judgeEffects();
                if (random.nextInt(4) > 0) {
                    prepare();
                }
                for (int step = 0; step < STEPS; step++) {
                    step();
                }
            } catch (RuntimeException | AssertionError thrown) {
                throw new AssertionError(role.type() + " of seed " + seed + " fails on " + last, thrown);
            }
        }

        /** Brings the role to where messages matter: the log is formed, it leads, acceptors are known. */
        private void prepare() {
            switch (role.type()) {
                case ACCEPTOR -> {
                    for (int id = 1; id < LAYOUT.acceptors(); id++) {
                        give(acceptor(id), new FormReply(STORAGE_IDS.getFirst(), STORAGE_IDS.get(id), LOG));
                    }
                }
                case PROPOSER -> {
                    for (int wait = 0; wait < 40; wait++) {
                        beacons();
                        pass(50 * MILLIS);
                    }
                }
                case LEARNER, CLIENT -> {
                    beacons();
                    for (int id = 0; id < LAYOUT.acceptors(); id++) {
                        give(acceptor(id), new LearnerRegistered(LOG, 0, 0, true));
                    }
                }
            }
            pass(MILLIS);
        }

        private void beacons() {
            for (int id = 0; id < LAYOUT.acceptors(); id++) {
                give(
                        acceptor(id),
                        new AcceptorBeacon(
                                STORAGE_IDS.get(id),
                                LOG,
                                AcceptorBeacon.Status.VOTING,
                                Ballot.NONE,
                                Ballot.NONE,
                                Long.MAX_VALUE,
                                0,
                                0,
                                0,
                                0,
                                false));
            }
        }

        private void step() {
            nowNanos += random.nextInt(5) == 0 ? random.nextLong(400 * MILLIS) : random.nextLong(MILLIS);
            if (role instanceof Acceptor acceptor && random.nextInt(20) == 0) {
                acceptor.rejoin(nowNanos, effects);
                judgeEffects();
            }
            if (role instanceof Client client && random.nextInt(10) == 0) {
                client.submit(0, List.of(messages.batch()), nowNanos);
            }
            boolean given = false;
            while (!given) {
                given = give(messages.draw());
            }
            if (random.nextInt(3) == 0) {
                pass(0);
            }
        }

        /** Gives the role a message from a node that may send it; returns false if it is not for this role. */
        private boolean give(Message message) {
            Routing routing = Routing.of(message);
            // An acceptor that is told of many other storage ids soon stays out for good, and then accepts nothing.
            boolean forming = message instanceof Form || message instanceof FormReply;
            if (!Routing.isFor(role.type(), message) || forming && random.nextInt(200) > 0) {
                return false;
            }
            List<NodeType> speakers = EnumSet.complementOf(EnumSet.of(NodeType.REPLICA)).stream()
                    .filter(routing::maySend)
                    .toList();
            Sender sender = sender(speakers.get(random.nextInt(speakers.size())));
            give(sender, atItsOwnBallot(sender, message));
            return true;
        }

        /** Some node of that type, but not the one that hosts the role. */
        private Sender sender(NodeType type) {
            if (type == NodeType.CLIENT) {
                return new Sender(NodeId.client(CLIENT_INCARNATION + random.nextInt(2)), CLIENT_INCARNATION);
            }
            int first = type.hosts(role.type()) ? 1 : 0;
            int id = first + random.nextInt(LAYOUT.count(type) - first);
            return new Sender(NodeId.of(type, id), INCARNATION);
        }

        private static Sender acceptor(int id) {
            return new Sender(NodeId.of(NodeType.ACCEPTOR, id), INCARNATION);
        }

        /** Nodes drop a proposal or heartbeat at a ballot that is not its sender's. */
        private static Message atItsOwnBallot(Sender sender, Message message) {
            return switch (message) {
                case Prepare prepare -> new Prepare(own(sender, prepare.ballot()), prepare.from(), prepare.logId());
                case Accept accept -> new Accept(own(sender, accept.ballot()), accept.instance(), accept.value());
                case Heartbeat heartbeat ->
                        new Heartbeat(heartbeat.logId(), own(sender, heartbeat.ballot()), heartbeat.watermark());
                default -> message;
            };
        }

        private static Ballot own(Sender sender, Ballot ballot) {
            return new Ballot(ballot.round(), sender.id(), sender.incarnation());
        }

        private void give(Sender sender, Message message) {
            last = message;
            Message decoded = throughTheCodec(message);
            role.onMessage(sender, decoded, nowNanos, effects);
            taken++;
            judgeEffects();
        }

        private void pass(long nanos) {
            nowNanos += nanos;
            role.onRound(nowNanos, effects);
            judgeEffects();
            role.nextDeadlineNanos();
        }

        private void judgeEffects() {
            effectsSeen += effects.writes().size() + effects.outputs().size();
            List<Effects.Outgoing> sent = List.copyOf(effects.now());
            List<Effects.Outgoing> waiting = List.copyOf(effects.afterCommit());
            effects.clear();
            sent.forEach(this::judge);
            waiting.forEach(this::judge);
        }

        private void judge(Effects.Outgoing outgoing) {
            effectsSeen++;
            throughTheCodec(outgoing.message());
            if (role.type() == RoleType.PROPOSER && outgoing.message() instanceof Prepare prepare) {
                messages.favour(prepare.ballot());
                answer(prepare);
            }
        }

        /** The proposer wins its first election, and later ones sometimes. */
        private void answer(Prepare prepare) {
            if (elections > 0 && random.nextBoolean()) {
                return;
            }
            elections++;
            for (int id = 1; id < LAYOUT.acceptors(); id++) {
                PromisePage page = new PromisePage(
                        prepare.ballot(), prepare.from(), PromisePage.NOTHING_ABOVE, List.of(), 0, 0, LOG,
                        new StorageId(1, 9), STORAGE_IDS);
                role.onMessage(acceptor(id), page, nowNanos, effects);
            }
        }

        private Message throughTheCodec(Message message) {
            int size = MessageSize.of(message);
            ByteBuffer buffer = ByteBuffer.allocate(size + ProtocolLimits.DATAGRAM_BYTES_MIN);
            DatagramWriter writer = new DatagramWriter(new SenderHeader(1, NodeType.CLIENT, 0, 1), buffer);
            DatagramReader reader = new DatagramReader(1, LAYOUT, Levels.OWN);
            assertThat(writer.append(message, size)).isTrue();
            assertThat(reader.readHeader(writer.finish(1))).isNull();
            assertThat(reader.readMessages()).as("what the decoder says of %s", message).isNull();
            return reader.messages().getFirst();
        }
    }
}
