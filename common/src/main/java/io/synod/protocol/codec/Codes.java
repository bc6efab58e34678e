package io.synod.protocol.codec;

import io.synod.protocol.message.AcceptRefused;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.HandOver;
import io.synod.protocol.message.SubmitRefused;
import org.jspecify.annotations.Nullable;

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

    private Codes() {}

    static byte of(boolean flag) {
        return (byte) (flag ? 1 : 0);
    }

    static byte of(AcceptRefused.Reason reason) {
        return switch (reason) {
            case STORAGE_FULL -> 1;
            case NOT_VOTING -> 2;
        };
    }

    static byte of(SubmitRefused.Reason reason) {
        return switch (reason) {
            case OVERLOADED -> 1;
            case NO_LEADER -> 2;
            case TOO_LARGE -> 3;
            case MALFORMED -> 4;
        };
    }

    static byte of(AcceptorBeacon.Status status) {
        return switch (status) {
            case FORMING -> 1;
            case VOTING -> 2;
            case OUT -> 3;
            case REJOINING -> 4;
        };
    }

    static byte of(HandOver.Step step) {
        return switch (step) {
            case ASK -> 1;
            case READY -> 2;
            case NOT_READY -> 3;
            case STOPPING -> 4;
            case LEAD -> 5;
        };
    }

    static HandOver.@Nullable Step step(int code) {
        return switch (code) {
            case 1 -> HandOver.Step.ASK;
            case 2 -> HandOver.Step.READY;
            case 3 -> HandOver.Step.NOT_READY;
            case 4 -> HandOver.Step.STOPPING;
            case 5 -> HandOver.Step.LEAD;
            default -> null;
        };
    }

    static AcceptRefused.@Nullable Reason acceptRefusedReason(int code) {
        return switch (code) {
            case 1 -> AcceptRefused.Reason.STORAGE_FULL;
            case 2 -> AcceptRefused.Reason.NOT_VOTING;
            default -> null;
        };
    }

    static SubmitRefused.@Nullable Reason submitRefusedReason(int code) {
        return switch (code) {
            case 1 -> SubmitRefused.Reason.OVERLOADED;
            case 2 -> SubmitRefused.Reason.NO_LEADER;
            case 3 -> SubmitRefused.Reason.TOO_LARGE;
            case 4 -> SubmitRefused.Reason.MALFORMED;
            default -> null;
        };
    }

    static AcceptorBeacon.@Nullable Status status(int code) {
        return switch (code) {
            case 1 -> AcceptorBeacon.Status.FORMING;
            case 2 -> AcceptorBeacon.Status.VOTING;
            case 3 -> AcceptorBeacon.Status.OUT;
            case 4 -> AcceptorBeacon.Status.REJOINING;
            default -> null;
        };
    }
}
