package io.synod.protocol;

import java.util.Locale;

/**
 * The type of a process on the network, with the default ports of that type. A replica hosts an acceptor, a proposer
 * and a learner under one id.
 */
public enum NodeType {
    ACCEPTOR(1, 7_700),
    PROPOSER(2, 7_600),
    LEARNER(3, 7_800),
    CLIENT(4, 7_900),
    REPLICA(5, 7_500);

    /** How many ids a node type may have. Each type has a range of this many default ports, one port for each id. */
    public static final int IDS_MAX = 100;
    /** The default HTTP port of a process is its default UDP port plus this number. */
    public static final int HTTP_ABOVE_UDP = 1_000;

    private static final NodeType[] BY_CODE = {null, ACCEPTOR, PROPOSER, LEARNER, CLIENT, REPLICA};

    private final int code;
    private final int udpPortBase;
    private final String label = name().toLowerCase(Locale.ROOT);

    NodeType(int code, int udpPortBase) {
        this.code = code;
        this.udpPortBase = udpPortBase;
    }

    /** The byte that stands for this type on the wire. */
    public int code() {
        return code;
    }

    /** Returns whether {@code code} names a type. */
    public static boolean isCode(int code) {
        return code >= 1 && code < BY_CODE.length;
    }

    /** Returns the type that a wire code stands for. The code must have passed {@link #isCode}. */
    public static NodeType ofCode(int code) {
        return BY_CODE[code];
    }

    /** Returns whether a node of this type hosts a role of type {@code role}. */
    public boolean hosts(RoleType role) {
        return switch (this) {
            case ACCEPTOR -> role == RoleType.ACCEPTOR;
            case PROPOSER -> role == RoleType.PROPOSER;
            case LEARNER -> role == RoleType.LEARNER;
            case CLIENT -> role == RoleType.CLIENT || role == RoleType.LEARNER;
            case REPLICA -> role != RoleType.CLIENT;
        };
    }

    /** Returns the default UDP port of the node of this type with the given id. */
    public int udpPort(int id) {
        return udpPortBase + id;
    }

    /** Returns the default HTTP port of the node of this type with the given id. */
    public int httpPort(int id) {
        return udpPort(id) + HTTP_ABOVE_UDP;
    }

    /** Returns the name in lower case, as it appears in commands, properties, metrics and messages. */
    public String label() {
        return label;
    }

    @Override
    public String toString() {
        return label;
    }
}
