package io.synod.embedded.internal;

import io.synod.Synod;
import io.synod.client.ClientSettings;
import io.synod.client.RefusalReason;
import io.synod.cluster.ServiceCalls;
import io.synod.embedded.internal.http.HttpPort;
import io.synod.internal.Failure;
import io.synod.internal.attach.Attachment;
import io.synod.internal.read.LearnerCalls;
import io.synod.internal.read.Learners;
import io.synod.node.ServerNode;
import io.synod.node.client.ClientPart;
import io.synod.node.part.HttpTokens;
import io.synod.node.part.NodeDescription;
import io.synod.node.part.Placement;
import io.synod.protocol.membership.Membership;
import io.synod.runtime.InProcessHost;
import io.synod.runtime.StoreUnusableException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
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
        NodeDescription description = settings.describe();
        ClientSettings client = clientSettings(description);
        Placement placement = new Placement(new InProcessHost(), settings.members() != null);
        ServiceCalls calls = new ServiceCalls(HttpTokens.ownFile(description.properties()), tls);
        Deque<Runnable> ends = new ArrayDeque<>();
        try {
            HttpPort port = placement.hasSockets() ? new HttpPort(description, tls) : null;
            if (port != null) {
                ends.push(port::close);
            }
            EmbeddedReplica replica = new EmbeddedReplica(description, placement, calls);
            ends.push(replica::close);
            if (port == null) {
                requireAlone(replica.node(), settings);
            } else {
                ends.push(port::close);
                ends.push(replica::endReaders);
                port.serve(replica.node(), replica.subscribers());
                ends.push(Growth.start(replica.node())::close);
            }
            return synodOn(new Attachment(() -> client, role -> placement.newClient(description, role),
                    new Learners(List.of(own(replica))), () -> ends.forEach(Runnable::run)));
        } catch (RuntimeException | Error e) {
            ends.forEach(Runnable::run);
            throw e;
        }
    }

    /** The library's clients follow the log for replicated objects, so they never leave for want of values. */
    static ClientSettings clientSettings(NodeDescription description) {
        return ClientPart.settings(description).withIdleNanos(Long.MAX_VALUE);
    }

    private static LearnerCalls own(EmbeddedReplica replica) {
        return new InProcessLearner("the learner of this process", () -> {
            if (replica.isClosed()) {
                throw new Failure.Refused(RefusalReason.NOT_RUNNING, "this Synod was closed");
            }
            return replica;
        });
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

    static Synod synodOn(Attachment attachment) {
        try {
            return (Synod) MethodHandles.privateLookupIn(Synod.class, MethodHandles.lookup())
                    .findConstructor(Synod.class, MethodType.methodType(void.class, Attachment.class))
                    .invokeExact(attachment);
        } catch (Throwable e) {
            throw new IllegalStateException("synod-embedded and synod-client must have the same version", e);
        }
    }
}
