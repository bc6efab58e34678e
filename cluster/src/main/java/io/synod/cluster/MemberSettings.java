package io.synod.cluster;

import io.synod.cluster.property.PaxosProperties;
import io.synod.cluster.property.PropertyNames;
import io.synod.cluster.property.Setting;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.udp.address.PeerAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Writes the members of a cluster into the settings of a cluster file. */
final class MemberSettings {

    private static final Pattern OF_MEMBERS = Pattern.compile(
            "paxos\\.cluster\\.(acceptor|proposer|learner|replica)(s.*|count)"
                    + "|paxos\\.quorum\\.(phase1|phase2|trim|trimmin)"
                    + "|synod\\.http\\.(acceptor|proposer|learner|replica).*");

    private MemberSettings() {}

    /** Returns the settings of a cluster file, with the file's members replaced by the given members. */
    static List<Setting> replace(List<Setting> settings, ClusterFile file, Membership members) {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put(PaxosProperties.QUORUM_PHASE1.name(), Integer.toString(members.quorums().phase1()));
        lines.put(PaxosProperties.QUORUM_PHASE2.name(), Integer.toString(members.quorums().phase2()));
        if (members.replicas()) {
            add(NodeType.REPLICA, members.learners(), file, lines);
        } else {
            add(NodeType.ACCEPTOR, members.acceptors(), file, lines);
            add(NodeType.PROPOSER, members.proposers(), file, lines);
            add(NodeType.LEARNER, members.learners(), file, lines);
        }
        List<Setting> replaced = new ArrayList<>(settings);
        replaced.removeIf(setting -> OF_MEMBERS.matcher(PropertyNames.uniform(setting.name())).matches());
        lines.forEach((name, value) -> replaced.add(new Setting(name, value, replaced.size() + 1)));
        return replaced;
    }

    /** Returns the HTTP addresses of those learners whose address is in the membership or in the file. */
    static List<PeerAddress> learnerAddresses(ClusterFile file, Membership members) {
        List<PeerAddress> addresses = new ArrayList<>();
        for (Member member : members.learners()) {
            NodeId node = NodeId.of(members.replicas() ? NodeType.REPLICA : NodeType.LEARNER, member.id());
            if (stays(node, member, file)) {
                addresses.add(file.http(node));
            } else if (!member.http().isEmpty()) {
                addresses.add(PeerAddress.parse(member.http()));
            } else if (!member.address().isEmpty()) {
                addresses.add(ClusterFile.usualHttp(PeerAddress.parse(member.address())));
            }
        }
        return addresses;
    }

    /** Returns whether a member is where the file says. */
    private static boolean stays(NodeId node, Member member, ClusterFile file) {
        PeerAddress known = file.addresses().addresses().get(node);
        return known != null && (member.address().isEmpty() || known.toString().equals(member.address()));
    }

    private static void add(NodeType type, List<Member> members, ClusterFile file, Map<String, String> lines) {
        List<String> addresses = new ArrayList<>();
        for (Member member : members) {
            NodeId node = NodeId.of(type, member.id());
            boolean stays = stays(node, member, file);
            while (addresses.size() < member.id()) {
                addresses.add(ClusterAddresses.FREE);
            }
            addresses.add(stays ? String.valueOf(file.addresses().addresses().get(node))
                    : member.address().isEmpty() ? ClusterAddresses.FREE : member.address());
            if (stays || !member.http().isEmpty()) {
                lines.put(ClusterFile.HTTP + node, stays ? file.http(node).toString() : member.http());
            }
        }
        lines.put(ClusterAddresses.listProperty(type).name(), String.join(",", addresses));
    }
}
