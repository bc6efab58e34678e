package io.synod.protocol;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the sender or the receiver of a datagram. A configured node is identified by its type and id, and has 0 in
 * the field {@code incarnation}. Clients are not configured, so a client is identified by its incarnation, the random
 * number that its process drew at its start.
 *
 * @param type the type of the node
 * @param id its configured id, from 0; 0 for a client
 * @param incarnation 0 for a configured node; the incarnation of a client, never 0
 */
public record NodeId(NodeType type, int id, long incarnation) {

    private static final Pattern NAME = Pattern.compile("([a-zA-Z]+)-(\\d{1,2})");

    public NodeId {
        if ((type == NodeType.CLIENT) != (incarnation != 0)) {
            throw new IllegalArgumentException(
                    "a client is named by its incarnation and nobody else is: " + type + " " + id + " " + incarnation);
        }
    }

    /** Returns the id of a configured node, which is any node other than a client. */
    public static NodeId of(NodeType type, int id) {
        return new NodeId(type, id, 0);
    }

    /**
     * Reads the name of a configured node, such as {@code acceptor-3}, in any letter case.
     *
     * @throws IllegalArgumentException if the text is not such a name
     */
    public static NodeId parse(String text) {
        Matcher matcher = NAME.matcher(text.strip());
        if (matcher.matches()) {
            for (NodeType type : NodeType.values()) {
                if (type != NodeType.CLIENT && type.label().equalsIgnoreCase(matcher.group(1))) {
                    return of(type, Integer.parseInt(matcher.group(2)));
                }
            }
        }
        throw new IllegalArgumentException("'" + text + "' is no node; must be a role and an id, such as acceptor-3");
    }

    /** Returns the id of the client that has the given incarnation. */
    public static NodeId client(long incarnation) {
        return new NodeId(NodeType.CLIENT, 0, incarnation);
    }

    @Override
    public String toString() {
        return type == NodeType.CLIENT
                ? "client-" + Long.toHexString(incarnation)
                : type.label() + "-" + id;
    }

    /**
     * Compares all fields. A record's generated {@code equals} and {@code hashCode} are linked on first use, which
     * slows a node's startup, so both are written explicitly.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodeId that && type == that.type && id == that.id && incarnation == that.incarnation;
    }

    @Override
    public int hashCode() {
        return 31 * (31 * type.hashCode() + id) + Long.hashCode(incarnation);
    }
}
