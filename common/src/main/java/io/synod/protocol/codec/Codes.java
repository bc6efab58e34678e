package io.synod.protocol.codec;

import io.synod.protocol.message.AcceptRefused;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.HandOver;
import io.synod.protocol.message.SubmitRefused;
import java.util.List;

/**
 * The wire codes of enumerated fields. They are listed explicitly, so that reordering an enum does not change the wire
 * format.
 */
final class Codes {

    /**
     * The code for envelopes, which are batches without the bytes of their values. The code goes into the contents
     * flag, the byte that says what a message carries or asks for. The flag's other codes are 0 for votes only and 1
     * for whole batches.
     */
    static final byte ENVELOPES = 2;

    static final List<AcceptRefused.Reason> ACCEPT_REFUSALS =
            List.of(AcceptRefused.Reason.STORAGE_FULL, AcceptRefused.Reason.NOT_VOTING);
    static final List<SubmitRefused.Reason> SUBMIT_REFUSALS = List.of(SubmitRefused.Reason.OVERLOADED,
            SubmitRefused.Reason.NO_LEADER, SubmitRefused.Reason.TOO_LARGE, SubmitRefused.Reason.MALFORMED);
    static final List<AcceptorBeacon.Status> STATUSES = List.of(AcceptorBeacon.Status.FORMING,
            AcceptorBeacon.Status.VOTING, AcceptorBeacon.Status.OUT, AcceptorBeacon.Status.REJOINING);
    static final List<HandOver.Step> STEPS = List.of(HandOver.Step.ASK, HandOver.Step.READY, HandOver.Step.NOT_READY,
            HandOver.Step.STOPPING, HandOver.Step.LEAD);

    private Codes() {}

    static byte of(boolean flag) {
        return (byte) (flag ? 1 : 0);
    }

    /** Returns the code of a constant, which is its place in one of the lists above, counted from 1. */
    static <E> byte of(List<E> all, E constant) {
        return (byte) (all.indexOf(constant) + 1);
    }

    /** Reads the code of a constant. An unknown code rejects the message, and the result then means nothing. */
    static <E> E read(List<E> all, WireReader in) {
        int code = in.getUnsignedByte();
        in.require(code >= 1 && code <= all.size());
        return all.get(Math.clamp(code - 1L, 0, all.size() - 1));
    }
}
