package io.synod.embedded.internal;

import io.synod.Member;
import io.synod.Synod;
import io.synod.client.ClientSettings;
import io.synod.client.output.RefusalReason;
import io.synod.cluster.property.PaxosProperties;
import io.synod.cluster.property.StorageKind;
import io.synod.internal.Failure;
import io.synod.internal.attach.Attachment;
import io.synod.internal.read.learner.Learners;
import io.synod.node.ServerNode;
import io.synod.node.client.ClientPart;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.part.NodeDescription;
import io.synod.node.part.Placement;
import io.synod.protocol.membership.Membership;
import io.synod.storage.StoreUnusableException;
import io.synod.udp.address.IpLiterals;
import io.synod.udp.address.NameResolver;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Starts an application's replica, and puts the library on top of it. */
public final class Replicas {

    private Replicas() {}

    /**
     * Starts a replica, which the returned {@code Synod} owns. If this method throws, nothing stays open.
     *
     * @param tls null for plain HTTP
     * @throws UncheckedIOException if the HTTP port cannot be opened; and what {@link ServerNode#start} throws
     */
    public static Synod start(ReplicaSettings settings, @Nullable SSLContext tls) {
        Preloading preloading = Preloading.begin();
        try {
            return startReplica(settings, tls);
        } finally {
            preloading.end();
        }
    }

    private static Synod startReplica(ReplicaSettings settings, @Nullable SSLContext tls) {
        // The system's resolver changes the JVM's cache times for names, and a single node has no name.
        NodeDescription description =
                settings.describe(settings.members() == null ? IpLiterals::parse : NameResolver.system());
        ClientSettings client = clientSettings(description);
        Network network = settings.members() == null ? Network.none() : Network.ofSockets(tls);
        EmbeddedReplica replica = EmbeddedReplica.start(description, network);
        try {
            if (settings.members() == null) {
                requireAlone(replica.node(), settings);
            }
            return libraryOn(description, client, network.placement(), () -> {
                if (replica.isClosed()) {
                    throw new Failure.Refused(RefusalReason.NOT_RUNNING, "this Synod was closed");
                }
                return replica;
            }, new EmbeddedMember(replica), replica::leave);
        } catch (RuntimeException | Error e) {
            replica.close();
            throw e;
        }
    }

    /** The library's clients follow the log for replicated objects, so they never leave for want of values. */
    static ClientSettings clientSettings(NodeDescription description) {
        return ClientPart.settings(description).withIdleNanos(Long.MAX_VALUE);
    }

    /**
     * Puts the library on top of a replica. The library reads from that replica's learner alone, and stores snapshots
     * only there. The learners pass snapshots on to each other.
     *
     * @param placement where the library's client nodes are
     * @param replica gives the replica; null while there is none
     * @param member null if the library does not own the replica
     * @param end runs when the library is closed
     */
    static Synod libraryOn(NodeDescription description, ClientSettings client, Placement placement,
            Supplier<@Nullable EmbeddedReplica> replica, @Nullable Member member, Runnable end) {
        return synodOn(Attachment.ofNodes(() -> client, role -> placement.newClient(description, role),
                new Learners(List.of(new InProcessLearner("the learner of this process", replica))),
                scratchOf(description), end), member);
    }

    /** The usual temporary directory may be small, in memory or read-only. A learner empties its own at each start. */
    private static Path scratchOf(NodeDescription description) {
        return description.properties().get(PaxosProperties.LEARNER_STORAGE) == StorageKind.MEMORY
                ? Attachment.temporaryDirectory() : description.learnerDirectory().resolve(CheckpointStore.DIRECTORY);
    }

    /** Without a port, a member of a larger cluster would wait for the others for ever. */
    private static void requireAlone(ServerNode node, ReplicaSettings settings) {
        if (settings.directory() == null && settings.properties().isEmpty()) {
            // Only a store or a property can name further members, so the start need not wait for the loop's answer.
            return;
        }
        Membership members = node.loop().call((now, effects) -> node.core().node().memberships().newest()).join();
        if (members.acceptors().size() > 1) {
            throw new StoreUnusableException("the store in " + node.core().description().acceptorDirectory()
                    + " belongs to a cluster of " + members.acceptors().size()
                    + " members: start it by member(id, addresses)");
        }
    }

    static Synod synodOn(Attachment attachment, @Nullable Member member) {
        try {
            return (Synod) MethodHandles.privateLookupIn(Synod.class, MethodHandles.lookup())
                    .findConstructor(Synod.class, MethodType.methodType(void.class, Attachment.class, Member.class))
                    .invokeExact(attachment, member);
        } catch (Throwable e) {
            throw new IllegalStateException("synod-embedded and synod-client must have the same version", e);
        }
    }
}
