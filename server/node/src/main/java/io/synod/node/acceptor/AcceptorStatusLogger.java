package io.synod.node.acceptor;

import io.synod.acceptor.view.AcceptorStatusChanged;
import io.synod.acceptor.view.RejoinRemedy;
import io.synod.logging.Logger;
import io.synod.protocol.message.AcceptorBeacon.Status;
import io.synod.role.Output;
import io.synod.runtime.OutputSink;

/** Logs each change of the acceptor's status or of the condition that the acceptor waits for. */
record AcceptorStatusLogger(int id, Logger log) implements OutputSink {

    @Override
    public void accept(Output output) {
        if (output instanceof AcceptorStatusChanged(Status status, String reason, RejoinRemedy remedy)) {
            String line = "Acceptor " + id + " " + words(id, status, reason, remedy);
            switch (status) {
                case FORMING, VOTING, REJOINING -> log.info(line);
                case OUT -> log.error(line);
            }
        }
    }

    /** Returns a status, its reason and its remedy, in words that follow the acceptor's name. */
    static String words(int id, Status status, String reason, RejoinRemedy remedy) {
        return switch (status) {
            case FORMING, REJOINING -> "does not vote yet: " + reason;
            case VOTING -> reason;
            case OUT -> "stays out: " + reason + words(id, remedy);
        };
    }

    private static String words(int id, RejoinRemedy remedy) {
        String command = "./synod rejoin acceptor " + id + " (POST /actuator/rejoin)";
        return switch (remedy) {
            case NONE -> "";
            case REJOIN -> "; " + command + " brings it back";
            case ADD -> "; ./synod rejoin acceptor " + id + " adds it to the members again";
            case EMPTY_AND_REJOIN -> "; " + RejoinRemedy.EMPTYING + ", then " + command + " brings it back";
            case NEW_CLUSTER -> "; with these quorums nobody can rejoin, and only ./synod recover helps";
        };
    }
}
