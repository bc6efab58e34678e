package io.synod.backup;

import io.synod.protocol.NodeId;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The members and quorums that a cluster had when a backup was made. A restore creates the same cluster again.
 *
 * @param members the members, without their addresses
 */
public record Topology(List<NodeId> members, Quorums quorums) {

    public Topology {
        members = List.copyOf(members);
    }

    /**
     * Reads a topology from a backup's note; null if the note has none.
     *
     * @throws IllegalArgumentException if it is damaged
     */
    static @Nullable Topology read(Properties note) {
        String named = note.getProperty("members");
        if (named == null) {
            return null;
        }
        List<NodeId> members = Stream.of(named.split(",", -1)).map(NodeId::parse).toList();
        int acceptors = (int) members.stream().filter(node -> node.type().hosts(RoleType.ACCEPTOR)).count();
        return new Topology(members, new Quorums(acceptors, Integer.parseInt(note.getProperty("phase1", "")),
                Integer.parseInt(note.getProperty("phase2", ""))));
    }

    void write(Properties note) {
        note.setProperty("members", members.stream().map(NodeId::toString).collect(Collectors.joining(",")));
        note.setProperty("phase1", Integer.toString(quorums.phase1()));
        note.setProperty("phase2", Integer.toString(quorums.phase2()));
    }
}
