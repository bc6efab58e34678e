package io.synod.node.learner;

import static io.synod.cluster.property.PaxosProperties.LEARNER_PEERS;

import io.synod.cluster.property.ConfigurationException;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.part.NodeDescription;
import io.synod.protocol.NodeType;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Memberships;
import io.synod.runtime.Node;
import io.synod.udp.address.PeerAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the HTTP addresses of the other learners, from {@code paxos.learner.peers} or else from the present members'
 * addresses.
 */
final class LearnerPeers implements Supplier<PeerAddresses> {

    private final NodeDescription description;
    private final Node node;
    private final String scheme;
    private final List<URI> configured = new ArrayList<>();

    /** @throws ConfigurationException if a configured address is wrong */
    LearnerPeers(NodeDescription description, Node node, String scheme) {
        this.scheme = scheme;
        this.description = description;
        this.node = node;
        for (String text : description.properties().get(LEARNER_PEERS)) {
            configured.add(peer(LEARNER_PEERS + "[" + configured.size() + "]", text));
        }
    }

    @Override
    public PeerAddresses get() {
        if (!configured.isEmpty()) {
            return new PeerAddresses(configured, List.of());
        }
        Memberships known = node.memberships();
        List<URI> members = new ArrayList<>();
        List<URI> removed = new ArrayList<>();
        for (Member other : known.learners()) {
            URI address = addressOf(other);
            if (other.id() != description.id() && address != null) {
                List<URI> peers = known.newest().learners().contains(other) ? members : removed;
                peers.add(address);
            }
        }
        return new PeerAddresses(members, removed);
    }

    /** Returns the addresses at which to look for some learners. Configured addresses do not say whose they are. */
    List<URI> of(List<Member> learners) {
        return configured.isEmpty() ? learners.stream().flatMap(one -> Stream.ofNullable(addressOf(one))).toList()
                : List.copyOf(configured);
    }

    private @Nullable URI addressOf(Member learner) {
        PeerAddress address = learner.address().isEmpty()
                ? description.cluster().addresses().get(description.layout().learner(learner.id()))
                : PeerAddress.parse(learner.address());
        if (address == null) {
            return null;
        }
        String host = address.host().contains(":") ? "[" + address.host() + "]" : address.host();
        return URI.create(scheme + "://" + host + ":" + (address.port() + NodeType.HTTP_ABOVE_UDP));
    }

    private static URI peer(String property, String text) {
        try {
            URI peer = new URI(text.strip());
            if (("http".equals(peer.getScheme()) || "https".equals(peer.getScheme())) && peer.getHost() != null) {
                return peer;
            }
        } catch (URISyntaxException e) {
            // A text that is no URI is refused below.
        }
        throw new ConfigurationException(property, text,
                "must be http://host:port or https://host:port, such as http://10.0.0.5:8801");
    }
}
