package io.synod.torture;

import io.synod.cli.cluster.ServiceName;
import io.synod.cli.shared.CommandFailure;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Changes the members of a cluster step by step while faults go on, and retries a step that fails. One thread calls
 * {@link #look} again and again. Other threads make only the calls that wait for the cluster.
 */
final class MemberExchange {

    /** Carries out the steps of an exchange on a cluster. */
    interface Site {

        /** Starts a process that is to be a member, unless it is there. */
        void start(ServiceName service);

        /**
         * Has the cluster make a process a member, or let it go, and waits until that is complete. Called by any
         * thread.
         *
         * @return the number of the membership
         * @throws CommandFailure if it is not complete yet
         */
        int change(ServiceName service, boolean member);

        /** Switches off a process that was removed, for good. */
        void switchOff(ServiceName service, int membership);
    }

    private record Step(ServiceName service, boolean member) {}

    private final Site site;
    private final Executor executor;
    private final Deque<Step> steps = new ArrayDeque<>();
    private @Nullable CompletableFuture<Integer> attempt;
    private String problem = "";
    private int changes;

    /** @param executor runs what waits for the cluster */
    MemberExchange(Site site, Executor executor) {
        this.site = site;
        this.executor = executor;
    }

    /** One process takes the place of another, which is switched off as soon as it may be. */
    void replace(ServiceName leaving, ServiceName coming) {
        steps.add(new Step(coming, true));
        steps.add(new Step(leaving, false));
    }

    /**
     * An acceptor that lost its store, and runs, is taken in again with its new one, before anything else is changed.
     */
    void addAgain(ServiceName acceptor) {
        Step step = new Step(acceptor, true);
        if (steps.contains(step)) {
            return;
        }
        Step underWay = attempt == null ? null : steps.pollFirst();
        steps.addFirst(step);
        if (underWay != null) {
            steps.addFirst(underWay);
        }
    }

    /**
     * Goes on if it can; does not wait for the cluster.
     *
     * @return what is complete now, in words; empty if nothing new is
     */
    String look() {
        String done = "";
        CompletableFuture<Integer> made = attempt;
        if (made != null && made.isDone()) {
            attempt = null;
            done = finish(steps.element(), made);
        }
        Step next = steps.peek();
        if (attempt == null && next != null) {
            if (next.member) {
                site.start(next.service);
            }
            attempt = CompletableFuture.supplyAsync(() -> site.change(next.service, next.member), executor);
        }
        return done;
    }

    private String finish(Step step, CompletableFuture<Integer> made) {
        try {
            int membership = made.join();
            steps.remove();
            changes++;
            problem = "";
            if (!step.member) {
                site.switchOff(step.service, membership);
            }
            return step.service + (step.member ? " is a member" : " is removed, and switched off");
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof CommandFailure failure)) {
                throw e;
            }
            problem = String.valueOf(failure.getMessage());
            return "";
        }
    }

    /** Returns whether nothing is left to change. */
    boolean isIdle() {
        return steps.isEmpty();
    }

    /** Returns whether a process is joining or leaving just now, so that it need not behave as a member. */
    boolean isMoving(ServiceName service) {
        Step step = steps.peek();
        return step != null && step.service.equals(service);
    }

    /** Returns what is still to be done, and why the last attempt failed. */
    String unfinished() {
        Step step = steps.peek();
        return step == null ? "" : (step.member ? "add " : "remove ") + step.service + ": " + problem;
    }

    /** Returns how many changes were completed. */
    int changes() {
        return changes;
    }
}
