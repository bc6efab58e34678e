package io.synod.node.part;

import io.synod.acceptor.view.RejoinRemedy;

/** The way in which a node is run. It decides which remedies the node's messages may name. */
public enum Deployment {

    /** A process of its own, which the command line, systemd or a container engine runs. */
    SERVICE,

    /** A service in a pod, which nobody can stop while its volume is changed. */
    KUBERNETES,

    /** A part of an application, whose operator may have no command line. */
    EMBEDDED;

    /** Returns the way in which this process runs, if it is a service. */
    static Deployment ofService() {
        return System.getenv("KUBERNETES_SERVICE_HOST") == null ? SERVICE : KUBERNETES;
    }

    /** Names what lets an acceptor with a new store vote again, as the subject of a sentence. */
    public String rejoin(int acceptor) {
        return switch (this) {
            case SERVICE -> "'synod rejoin acceptor " + acceptor + "'";
            case KUBERNETES -> "'synod rejoin acceptor " + acceptor + "' in any pod of the cluster";
            case EMBEDDED -> "member().rejoin() in its application";
        };
    }

    /** Names what begins a new log after the loss of a quorum, as the subject of a sentence. */
    public String recovery() {
        return switch (this) {
            case SERVICE -> "'synod recover'";
            case KUBERNETES -> "'synod recover' in any pod of the cluster";
            case EMBEDDED -> "a recovery by hand, as the manual describes it,";
        };
    }

    /**
     * Says how an acceptor gets a new store, while a learner beside it keeps its own.
     *
     * @param isRunning whether the acceptor's process runs
     */
    public String emptying(boolean isRunning) {
        String move = "move the folder 'store' out of its paxos.acceptor.data-directory";
        if (this == KUBERNETES) {
            return isRunning ? move + " by kubectl exec, delete its pod"
                    : "delete its PersistentVolumeClaim and its pod";
        }
        return isRunning ? RejoinRemedy.EMPTYING : move + ", start it again";
    }
}
