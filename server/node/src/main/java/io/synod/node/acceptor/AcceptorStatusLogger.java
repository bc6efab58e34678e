package io.synod.node.acceptor;

import io.synod.acceptor.view.AcceptorStatusChanged;
import io.synod.acceptor.view.RejoinRemedy;
import io.synod.logging.Logger;
import io.synod.node.part.Deployment;
import io.synod.protocol.message.AcceptorBeacon.Status;
import io.synod.role.Output;
import io.synod.runtime.OutputSink;

/** Logs each change of the acceptor's status or of the condition that the acceptor waits for. */
record AcceptorStatusLogger(int id, Deployment deployment, Logger log) implements OutputSink {

    @Override
    public void accept(Output output) {
        if (output instanceof AcceptorStatusChanged(Status status, String reason, RejoinRemedy remedy)) {
            String line = "Acceptor " + id + " " + words(id, deployment, status, reason, remedy);
            switch (status) {
                case FORMING, VOTING, REJOINING -> log.info(line);
                case OUT -> log.error(line);
            }
        }
    }

    /** Returns a status, its reason and its remedy, in words that follow the acceptor's name. */
    static String words(int id, Deployment deployment, Status status, String reason, RejoinRemedy remedy) {
        return switch (status) {
            case FORMING, REJOINING -> "does not vote yet: " + reason;
            case VOTING -> reason;
            case OUT -> "stays out: " + reason + words(id, deployment, remedy);
        };
    }

    /** An acceptor without its store cannot know whether the other acceptors still have theirs. */
    private static String words(int id, Deployment deployment, RejoinRemedy remedy) {
        String rejoin = deployment.rejoin(id) + " brings it back if a quorum of the other acceptors have their data,"
                + " and otherwise only " + deployment.recovery() + " helps";
        return switch (remedy) {
            case NONE -> "";
            case REJOIN -> "; " + rejoin;
            case ADD -> "; 'synod rejoin acceptor " + id + "' adds it to the members again";
            case EMPTY_AND_REJOIN -> "; " + deployment.emptying(true) + ", then " + rejoin;
            case NEW_CLUSTER -> "; with these quorums nobody can rejoin, and only " + deployment.recovery() + " helps";
        };
    }
}
