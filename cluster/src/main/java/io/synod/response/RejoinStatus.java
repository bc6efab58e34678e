package io.synod.response;

import io.synod.protocol.message.AcceptorBeacon;
import java.util.List;

/**
 * The status of an acceptor and of its rejoin.
 *
 * @param acceptor the acceptor's id
 * @param status whether the acceptor votes; {@code REJOINING} until the change of members is complete
 */
@JsonDoc(name = "Rejoin")
public record RejoinStatus(
        int acceptor,
        AcceptorBeacon.Status status,
        @JsonDoc("What the acceptor waits for, or why it stays out") String reason,
        @JsonDoc("Names this incarnation of the acceptor's store") String storageId,
        @JsonDoc("Always empty") List<Integer> waitsFor,
        @JsonDoc("The first instance that the acceptor has not trimmed, while the change of members is"
                + " incomplete; otherwise 0") long missing,
        @JsonDoc("The last instance that the previous members decided, while the change is incomplete;"
                + " otherwise 0") long last) {}
