package io.synod.cli.remote;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Pause;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ServiceCalls;
import io.synod.protocol.NodeId;
import io.synod.protocol.RoleType;
import io.synod.response.Members;
import io.synod.response.ProposedChange;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Asks proposers who belongs to the cluster, and the one that leads for changes of it. */
public final class MembersCalls {

    private static final String PATH = "/actuator/members";
    private static final Duration ANSWER_MAX = Duration.ofSeconds(15);
    private static final Duration LOOK_MAX = Duration.ofSeconds(2);
    /** A survey waits for members that hang, so a short wait makes none. */
    private static final Duration SURVEY_INTERVAL = Duration.ofSeconds(5);
    private static final long LOOK_MILLIS = 100;
    private static final long CLOSE_INSTANCES = 1_000;
    private static final int CONFLICT = 409;
    private static final int GATEWAY_TIMEOUT = 504;
    private static final List<Integer> REFUSED = List.of(401, 403, CONFLICT);

    /** Is the cause of a refusal if a learner would leave with the last copy of a part of the log. */
    public static final class LastCopyException extends Exception {}

    private final ServiceCalls calls;
    private final long endNanos;
    private final Consumer<String> progress;
    /**
     * The members as they were found last, so that a change which removes all that the file names is followed to its
     * end.
     */
    private ClusterFile cluster;
    private @Nullable JsonCalls leader;
    private boolean mayLoseLog;
    private Consumer<String> warnings;

    /**
     * Makes calls that end together.
     *
     * @param deadline how long all of them may take
     * @param progress is told what is waited for
     */
    public MembersCalls(ClusterFile cluster, ServiceCalls calls, Duration deadline, Consumer<String> progress) {
        this.cluster = cluster;
        this.calls = calls;
        this.endNanos = System.nanoTime() + deadline.toNanos();
        this.progress = progress;
        this.warnings = progress;
    }

    /** Sets whether a learner may leave with the last copy of a part of the log, and returns these calls. */
    public MembersCalls confirming(boolean isConfirmed) {
        mayLoseLog = isConfirmed;
        return this;
    }

    /** Sets where the leader's warnings go in place of the progress, and returns these calls. */
    public MembersCalls warningTo(Consumer<String> lines) {
        warnings = lines;
        return this;
    }

    /** Returns whether the deadline of these calls is still ahead. */
    public boolean hasTimeLeft() {
        return System.nanoTime() - endNanos <= 0;
    }

    /** Returns what the proposer says that leads; of another, if none does. */
    public Members look() {
        Members ofLeader = leader == null ? null : look(leader);
        if (ofLeader != null && ofLeader.leads()) {
            return ofLeader;
        }
        leader = null;
        Members any = null;
        // One that was removed leads until the new members take over, and then names them.
        Roster roster = roster();
        for (NodeResponse proposer : Stream.concat(roster.members().stream(), roster.others().stream())
                .filter(node -> node.node().type().hosts(RoleType.PROPOSER) && !node.isSilent())
                .sorted(Comparator.comparing(node -> !node.leads())).toList()) {
            JsonCalls rest = new JsonCalls(proposer, calls);
            Members view = look(rest);
            if (view != null && view.leads()) {
                leader = rest;
                return view;
            }
            any = any == null ? view : any;
        }
        if (any == null) {
            throw new CommandFailure(ExitStatus.UNREACHABLE, "no proposer answers; 'synod status' says what runs");
        }
        return any;
    }

    /**
     * Finds the present members.
     *
     * @throws CommandFailure if nobody answers
     */
    public Roster roster() {
        Roster roster = Roster.find(cluster, calls).requireReached();
        cluster = roster.file();
        return roster;
    }

    /** What was proposed may be done, so that a proposer which does not answer is waited for. Returns null then. */
    private @Nullable Members lookAgain() {
        try {
            return look();
        } catch (CommandFailure e) {
            if (e.status() != ExitStatus.UNREACHABLE) {
                throw e;
            }
            return null;
        }
    }

    private static @Nullable Members look(JsonCalls proposer) {
        JsonCalls.Response response = proposer.tryGet(PATH, LOOK_MAX);
        if (REFUSED.contains(response.status())) {
            throw new CommandFailure(ExitStatus.REFUSED, response.problem());
        }
        return response.ifOk(Members.class);
    }

    /** Puts a member in, removes one, or does both, as {@link #change(Map)} does. Null is what is not given. */
    public Members change(@Nullable String put, @Nullable NodeId removed, @Nullable Integer phase1,
            @Nullable Integer phase2) {
        Map<String, @Nullable Object> request = new HashMap<>();
        request.put("put", put);
        request.put("remove", removed);
        request.put("phase1", phase1);
        request.put("phase2", phase2);
        return change(request);
    }

    /**
     * Makes a change, and waits until it is complete. If the leader changes meanwhile, the next leader is asked.
     *
     * @param request as the service takes it ({@code put}, {@code remove}, {@code phase1}, {@code phase2}); null for
     *     what is not given
     * @return who belongs to the cluster then
     * @throws CommandFailure if it is refused, or takes too long
     */
    public Members change(Map<String, @Nullable Object> request) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        request.forEach((name, value) -> {
            if (value != null) {
                body.put(name, value.toString());
            }
        });
        if (mayLoseLog) {
            body.put("confirm", true);
        }
        awaitComplete();
        int number = 0;
        while (true) {
            // A proposal that seemed lost with its leader may still be decided by a later leader, so its number is
            // kept.
            number = propose(body.toString()).orElse(number);
            Members members = await(number);
            if (number > 0 && members != null) {
                requireDone(request, members);
                return members;
            }
            requireTimeLeft(number, "the leader changed or was busy");
        }
    }

    /**
     * Makes a proposer the leader. If the leader changes meanwhile, the next leader is asked.
     *
     * @return who belongs to the cluster then
     * @throws CommandFailure if that proposer does not take over
     */
    public Members lead(int id) {
        boolean hasAsked = false;
        while (true) {
            JsonCalls rest = look().leads() ? leader : null;
            if (rest != null && handOver(rest, id)) {
                return look();
            }
            hasAsked |= rest != null;
            try {
                requireTimeLeft(0, "no proposer leads");
            } catch (CommandFailure late) {
                throw hasAsked ? new CommandFailure(ExitStatus.UNKNOWN,
                        "the leader changed during the hand-over: 'synod members' says who leads", late) : late;
            }
            progress.accept("no proposer leads");
            Pause.millis(LOOK_MILLIS);
        }
    }

    /** Returns false if the proposer that is asked has lost its leadership in another way. */
    private static boolean handOver(JsonCalls rest, int id) {
        JsonCalls.Response response;
        try {
            response = rest.post(PATH + "/leader", JsonNodeFactory.instance.objectNode().put("leader", id).toString(),
                    ANSWER_MAX);
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.UNKNOWN,
                    rest.name() + " did not answer: 'synod members' says who leads", e);
        }
        if (response.isOk()) {
            return true;
        }
        Members view = response.status() == CONFLICT ? look(rest) : null;
        if (view != null && !view.leads()) {
            return false;
        }
        throw switch (response.status()) {
            case GATEWAY_TIMEOUT ->
                    new CommandFailure(ExitStatus.UNKNOWN, response.problem() + "; 'synod members' says who leads");
            default -> new CommandFailure(REFUSED.contains(response.status()) ? ExitStatus.REFUSED : ExitStatus.FAILED,
                    "the leader has not handed over: " + response.problem());
        };
    }

    /** @param number the number of the proposed membership; 0 if nothing was proposed */
    private void requireTimeLeft(int number, String obstacle) {
        if (!hasTimeLeft()) {
            throw number == 0 ? new CommandFailure(ExitStatus.REFUSED, "nothing was changed: " + obstacle)
                    : new CommandFailure(ExitStatus.UNKNOWN, "not complete yet: " + obstacle
                            + "; 'synod members' says how it stands, and the same command goes on with it");
        }
    }

    /** Waits until no change is under way, and returns who belongs to the cluster. */
    public Members awaitComplete() {
        Members members = await(0);
        return members == null ? look() : members;
    }

    /** Returns what a change of members waits for; empty if none is under way. */
    public static String waitsFor(Members members) {
        return Objects.toString(members.waitsFor(), "");
    }

    /** Returns whether the node of a name is a member. */
    public static boolean isMember(Members members, String node) {
        return Stream.of(members.acceptors(), members.proposers(), members.learners()).flatMap(List::stream)
                .anyMatch(member -> member.node().equalsIgnoreCase(node));
    }

    private static void requireDone(Map<String, @Nullable Object> request, Members members) {
        Object put = request.get("put");
        Object removed = request.get("remove");
        if (put != null && !isMember(members, put.toString().split("=", 2)[0])
                || removed != null && isMember(members, removed.toString())) {
            throw new CommandFailure(ExitStatus.FAILED,
                    "not done: another change was made at the same time; 'synod members' says which, and you"
                            + " can try again");
        }
    }

    /** Returns the number of the proposed membership; empty if no leader takes a change at the moment. */
    private OptionalInt propose(String request) {
        JsonCalls rest = takesChanges(look()) ? leader : null;
        if (rest == null) {
            return OptionalInt.empty();
        }
        try {
            JsonCalls.Response response = rest.post(PATH, request, ANSWER_MAX);
            if (response.isOk()) {
                ProposedChange proposed = response.as(ProposedChange.class);
                if (proposed.warning() != null) {
                    warnings.accept("warning: " + proposed.warning());
                }
                return OptionalInt.of(proposed.number());
            }
            if (response.body().path("lastCopy").asBoolean(false)) {
                throw new CommandFailure(ExitStatus.REFUSED, response.problem(), new LastCopyException());
            }
            if (response.status() == CONFLICT && !takesChanges(look(rest))) {
                return OptionalInt.empty();
            }
            throw new CommandFailure(REFUSED.contains(response.status()) ? ExitStatus.REFUSED
                    : response.status() == 400 ? ExitStatus.USAGE : ExitStatus.FAILED, response.problem());
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.UNKNOWN,
                    rest.name() + " did not answer: 'synod members' says whether it was done", e);
        }
    }

    private static boolean takesChanges(@Nullable Members view) {
        return view != null && view.leads() && waitsFor(view).isEmpty();
    }

    /** Returns a clause with a semicolon for each learner that lacks over a hundredth of the log, and is not close. */
    public static String catchingUp(Roster roster) {
        List<NodeResponse> learners = roster.with(RoleType.LEARNER);
        long last = learners.stream().mapToLong(NodeResponse::delivered).max().orElse(0);
        long close = last - Math.max(CLOSE_INSTANCES, last / 100);
        return learners.stream().filter(one -> one.delivered() >= 0 && one.delivered() < close)
                .map(one -> one.node() + " has reached instance " + one.delivered() + " of " + last + "; ")
                .collect(Collectors.joining());
    }

    /**
     * Waits until a leader waits for nothing more; returns null if it does not know of a membership that was proposed.
     */
    private @Nullable Members await(int number) {
        long surveyedNanos = System.nanoTime();
        String catchingUp = "";
        while (true) {
            Members view = number == 0 ? look() : lookAgain();
            String waitsFor = view != null && view.leads() ? waitsFor(view) : "no proposer leads";
            if (view != null && waitsFor.isEmpty()) {
                return view.number() < number ? null : view;
            }
            requireTimeLeft(number, waitsFor);
            if (System.nanoTime() - surveyedNanos > SURVEY_INTERVAL.toNanos()) {
                catchingUp = catchingUp(Roster.find(cluster, calls));
                surveyedNanos = System.nanoTime();
            }
            progress.accept("waiting for the change of members: " + catchingUp + waitsFor);
            Pause.millis(LOOK_MILLIS);
        }
    }
}
