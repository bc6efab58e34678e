package io.synod.node.report;

import io.synod.node.ServerNode;
import io.synod.node.status.NodeViews;
import io.synod.protocol.RoleType;
import io.synod.response.Sickness;
import io.synod.runtime.loop.EventLoop;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Says what is wrong with a node that has a learner, by the rules of a service's health groups. Each method returns one
 * line for each problem, and includes the problems of the method before it. Any thread but the loop's may call.
 */
public final class NodeProblems {

    private NodeProblems() {}

    /** Returns the faults that a restart may fix. */
    public static List<String> ofLiveness(ServerNode node) {
        List<String> problems = new ArrayList<>();
        EventLoop loop = node.loop();
        NodeViews.Views views = node.views().current();
        if (views != null && views.storageFailure() != null) {
            problems.add("a commit failed, and this node votes no more until it is restarted: "
                    + views.storageFailure());
        }
        if (loop.state() == EventLoop.State.FAILED) {
            problems.add("the node's loop has failed, and the node must be restarted: " + loop.failure());
        } else if (loop.state() == EventLoop.State.RUNNING && loop.sinceLastRoundNanos() >= NodeReport.STUCK_NANOS) {
            problems.add("the node's loop has not completed a round for "
                    + TimeUnit.NANOSECONDS.toMillis(loop.sinceLastRoundNanos()) + " ms");
        }
        return problems;
    }

    /** Returns why the node cannot serve calls. It asks for no quorum, or all members would become unready together. */
    public static List<String> ofReadiness(ServerNode node) {
        List<String> problems = ofLiveness(node);
        if (node.loop().state() == EventLoop.State.STOPPED) {
            problems.add("the node has stopped");
        } else if (node.loop().state() == EventLoop.State.NEW || node.views().current() == null) {
            problems.add("the node's loop has not reported its state yet");
        }
        String failure = node.learner().storeProbe().failure();
        if (failure != null) {
            problems.add("the learner's store failed: " + failure);
        }
        problems.addAll(node.views().removals().values());
        return problems;
    }

    /** Returns why the cluster cannot count on the node. */
    public static List<String> ofMember(ServerNode node) {
        Set<String> problems = new LinkedHashSet<>(ofReadiness(node));
        // The words of an acceptor follow its name.
        node.views().absences().forEach((role, why) -> problems.add(role == RoleType.ACCEPTOR && !problems.contains(why)
                ? "acceptor " + node.core().description().id() + " " + why : why));
        Sickness sickness = node.health().reasonToAvoid();
        if (problems.isEmpty() && sickness != null) {
            problems.add(node.core().identity().nodeId() + " " + sickness.text());
        }
        return List.copyOf(problems);
    }
}
