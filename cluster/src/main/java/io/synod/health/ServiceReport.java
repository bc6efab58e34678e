package io.synod.health;

import io.synod.acceptor.view.RejoinRemedy;
import io.synod.cluster.RetentionLimits;
import io.synod.cluster.property.ConfigurationException;
import io.synod.protocol.ChosenLimits;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.response.CheckpointInfo;
import io.synod.response.Sickness;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The health that one service reports, or the reason why it reports nothing. Only this package knows which fields of a
 * {@link ServiceView} matter for health. Any thread may use a report.
 *
 * @param name the name of the service in messages, such as {@code acceptor-0}
 * @param type the type of its node
 * @param id the id of its node; -1 if the id is not known
 * @param presence whether its process is known to run
 * @param absence why the service does not answer, or null if it answers. The text is worded to follow the service's
 *     name, as in "is down"
 * @param ready whether its readiness probe is up
 * @param view its answer; {@link ServiceView#NONE} if it gave none
 * @param late whether it gave none because the time ran out, so that it may only be slow
 */
public record ServiceReport(String name, NodeType type, int id, Presence presence, @Nullable String absence,
        boolean ready, ServiceView view, boolean late) {

    /** Whether a service's process runs, as far as the program that collects the reports can see. */
    public enum Presence {
        /** The process is managed by the {@code synod} command and is running. */
        RUNNING,
        /** The process is managed by the {@code synod} command but is not running. */
        DOWN,
        /** The process cannot be seen, because the service can be reached only over HTTP. */
        UNSEEN
    }

    /** An acceptor on a busy host misses a few beacons, but not those of this whole time. */
    private static final long SILENT_MILLIS_MAX = 2_000;
    /** A service's liveness fails when its loop has stood still for this long. */
    private static final long STUCK_MILLIS = 5_000;
    private static final String HALTED =
            "has halted (after an interrupted recover or restore, run that command again)";
    private static final String ACCEPTOR = "/roles/acceptor/";
    private static final String PROPOSER = "/roles/proposer/";
    private static final List<String> LEARNER_RUNS = List.of("STARTING", "CURRENT", "BEHIND");

    /** Creates the report of a service that is not late. */
    public ServiceReport(String name, NodeType type, int id, Presence presence, @Nullable String absence, boolean ready,
            ServiceView view) {
        this(name, type, id, presence, absence, ready, view, false);
    }

    /** Returns whether the service is a member with this role. The learner inside a client does not count. */
    public boolean hosts(RoleType role) {
        return type != NodeType.CLIENT && type.hosts(role);
    }

    /** Returns whether the service runs. If its process cannot be seen, the service counts as running if it answers. */
    public boolean runs() {
        return presence == Presence.UNSEEN ? absence == null : presence == Presence.RUNNING;
    }

    /** Returns whether the service runs, is ready, and has no {@link #complaints}. */
    public boolean isHealthy() {
        return runs() && ready && complaints().isEmpty();
    }

    /** Returns the problems of the service. Each text completes a sentence that begins with the service's name. */
    public List<String> complaints() {
        List<String> complaints = new ArrayList<>();
        if (isHalted()) {
            return List.of(HALTED);
        }
        addUnlessEmpty(complaints, "failed: ", loopFailure());
        addUnlessEmpty(complaints, "has other keys than its file: ", view.text("/transport/keys/problem"));
        addUnlessEmpty(complaints, "accepts no JWT, because ", view.text("/node/jwtProblem"));
        if (!votes() && !status().isEmpty() && hasPresentViews()) {
            complaints.add(whyNoVotes());
        } else if (!view.text(ACCEPTOR + "removed").isEmpty()) {
            complaints.add(view.text(ACCEPTOR + "reason"));
        }
        if (hasHungDisk(RoleType.ACCEPTOR) || hasHungDisk(RoleType.LEARNER)) {
            complaints.add(hungDisk());
        }
        if (isDiskNearlyFull()) {
            complaints.add("takes nothing new: its disk is nearly full");
        }
        if (whyStopped().isEmpty()) {
            addUnlessEmpty(complaints, "waits: ", learnerDetail());
        } else {
            complaints.add(whyStopped());
        }
        if (complaints.isEmpty()) {
            addUnlessEmpty(complaints, "", sickness().text());
        }
        addUnlessEmpty(complaints, "store damaged: ", view.text(learner("damage")));
        addUnlessEmpty(complaints, "would meet damage at its next start: ", view.text("/node/startDamage"));
        return complaints;
    }

    /** Returns the result of the member's {@link MemberHealth}. Its texts are empty if the member tells none. */
    Sickness sickness() {
        return new Sickness(view.text("/node/sickness/cause"), view.text("/node/sickness/text"));
    }

    private static void addUnlessEmpty(List<String> complaints, String lead, String cause) {
        if (!cause.isEmpty()) {
            complaints.add(lead + cause);
        }
    }

    /**
     * Returns whether the service's answer shows the current state of its roles. After its event loop has stopped or
     * failed, a service keeps reporting the last known state.
     */
    private boolean hasPresentViews() {
        return !isHalted() && loopFailure().isEmpty();
    }

    private boolean isHalted() {
        return view.text("/loop/state").equals("stopped");
    }

    /** Returns whether the service is late, or answers with an old view because its loop does not come round. */
    boolean mayHang() {
        return late || (!ready && view.number("/viewAgeMillis", 0) >= STUCK_MILLIS);
    }

    /** Returns how long ago the disk of a role last synced; 0 if the role has no disk, or the version does not say. */
    long syncAgeMillis(RoleType role) {
        return switch (role) {
            case ACCEPTOR -> view.number("/node/acceptorSyncAgeMillis", 0);
            case LEARNER -> view.number("/node/learnerSyncAgeMillis", 0);
            case PROPOSER, CLIENT -> 0;
        };
    }

    boolean hasHungDisk(RoleType role) {
        return syncAgeMillis(role) >= MemberHealth.SICK_MILLIS;
    }

    private String hungDisk() {
        return "has a disk that has not synced for "
                + Math.max(syncAgeMillis(RoleType.ACCEPTOR), syncAgeMillis(RoleType.LEARNER)) / 1_000 + " s";
    }

    /** Returns why the event loop failed; empty if it did not. */
    public String loopFailure() {
        return view.text("/loop/failure");
    }

    /** Returns whether the proposer leads and takes new values. */
    public boolean leads() {
        return isLeader() && !view.flag(PROPOSER + "recovering");
    }

    /** Returns whether the proposer leads, perhaps without taking new values yet. */
    boolean isLeader() {
        return view.text(PROPOSER + "state").equals("LEADER") && hasPresentViews();
    }

    /** Returns the round of the proposer's ballot. A later election has a higher round. */
    long round() {
        return view.number(PROPOSER + "ballot/round", 0);
    }

    /** Returns whether the leader refuses new values because too many acceptors have no room. */
    boolean refusesForRoom() {
        return isLeader() && view.flag(PROPOSER + "storageFull");
    }

    /**
     * Returns whether this leader considers an acceptor full. The leader finds that out when the acceptor refuses an
     * {@code Accept} message for lack of room.
     */
    boolean knowsAsFull(int acceptorId) {
        return ofAcceptor(acceptorId, "full").equals("true");
    }

    /** Returns whether this proposer hears by datagrams that an acceptor votes. */
    boolean hearsVoting(int acceptorId) {
        return ofAcceptor(acceptorId, "status").equals("VOTING");
    }

    /** Returns whether this proposer has heard that an acceptor does not vote, or has long heard nothing from it. */
    boolean misses(int acceptorId) {
        String silentMillis = ofAcceptor(acceptorId, "silentMillis");
        return ofAcceptor(acceptorId, "status").isEmpty()
                ? silentMillis.matches("-?\\d{1,18}") && !isRecent(Long.parseLong(silentMillis))
                : !hearsVoting(acceptorId);
    }

    /** Returns whether this proposer has heard an acceptor before, but no longer does. */
    boolean hasLost(int acceptorId) {
        String silentMillis = ofAcceptor(acceptorId, "silentMillis");
        return silentMillis.matches("\\d{1,18}") && Long.parseLong(silentMillis) >= Math
                .max(MemberHealth.SICK_MILLIS, view.number("/node/leaseMillis", 0));
    }

    private static boolean isRecent(long silentMillis) {
        return silentMillis >= 0 && silentMillis < SILENT_MILLIS_MAX;
    }

    /** Returns whether this proposer takes another for the leader. */
    boolean follows(int proposerId) {
        return hasPresentViews() && view.number(PROPOSER + "leaderId", -1) == proposerId;
    }

    /** Returns a field of what this proposer knows of an acceptor; empty if it knows nothing. */
    private String ofAcceptor(int acceptorId, String field) {
        for (int i = 0; hasPresentViews() && !view.text(PROPOSER + "acceptors/" + i + "/id").isEmpty(); i++) {
            if (view.number(PROPOSER + "acceptors/" + i + "/id", -1) == acceptorId) {
                return view.text(PROPOSER + "acceptors/" + i + "/" + field);
            }
        }
        return "";
    }

    /** Returns how many submissions the proposer has refused since it started. */
    long rejections() {
        return view.number(PROPOSER + "counters/rejections", 0);
    }

    long queuedValues() {
        return view.number(PROPOSER + "queuedValues", 0);
    }

    private String status() {
        return view.text(ACCEPTOR + "status");
    }

    /** Returns whether the acceptor votes. */
    public boolean votes() {
        return status().equals("VOTING") && hasPresentViews();
    }

    /** Returns why the acceptor does not vote. The text completes a sentence that begins with the acceptor's name. */
    public String whyNoVotes() {
        if (!hasPresentViews()) {
            return isHalted() ? HALTED : "failed: " + loopFailure();
        }
        if (status().isEmpty()) {
            return absence == null ? "" : absence;
        }
        return votes() && hasHungDisk(RoleType.ACCEPTOR) ? hungDisk()
                : inWords(status()) + ": " + view.text(ACCEPTOR + "reason");
    }

    /**
     * Returns whether the acceptor is still forming (creating) the log. In that state it waits until all acceptors know
     * each other.
     */
    public boolean isForming() {
        return status().equals("FORMING");
    }

    /**
     * Returns whether the acceptor has the status OUT and has not begun to rejoin. It will not vote unless an operator
     * acts.
     */
    public boolean staysOut() {
        return isOutAt("NONE");
    }

    /** Returns whether the acceptor's store was lost or is unusable, and the acceptor has not rejoined yet. */
    public boolean hasLostData() {
        return status().equals("REJOINING") || isOutAt("ASKING");
    }

    /**
     * Returns whether the acceptor has the status OUT and is at the given stage of a rejoin. If the acceptor reports
     * that an operator must apply a remedy, the status OUT alone is enough.
     */
    private boolean isOutAt(String stage) {
        return status().equals("OUT") && (!view.text(ACCEPTOR + "rejoin/remedy").equals("NONE")
                || view.text(ACCEPTOR + "rejoin/stage").equals(stage));
    }

    /** Returns the steps of a rejoin that would make the acceptor vote again; empty if none would. */
    public String wayBack() {
        String command = "./synod rejoin acceptor " + id();
        return switch (view.text(ACCEPTOR + "rejoin/remedy")) {
            case "REJOIN", "ADD" -> command;
            case "EMPTY_AND_REJOIN" -> name() + " needs a new store: " + RejoinRemedy.EMPTYING + ", then " + command;
            default -> "";
        };
    }

    boolean isDiskNearlyFull() {
        return view.flag(ACCEPTOR + "diskNearlyFull");
    }

    /**
     * Returns the JSON pointer to a field of the service's learner. For a client, that is the learner inside the
     * client.
     */
    private String learner(String field) {
        return (type == NodeType.CLIENT ? "/roles/client/learner/" : "/roles/learner/") + field;
    }

    /** Returns why the learner waits or has stopped; empty if it does neither. */
    String learnerDetail() {
        return view.text(learner("detail"));
    }

    /**
     * Returns why the learner has stopped taking instances from the acceptors. The result is empty if the learner still
     * takes instances, or if the service reports no learner state.
     */
    String whyStopped() {
        String state = view.text(learner("state"));
        return state.isEmpty() || LEARNER_RUNS.contains(state) ? "" : inWords(state) + ": " + learnerDetail();
    }

    /**
     * Returns whether the learner has stopped for good. A learner that is catching up from another learner has not
     * stopped.
     */
    boolean hasStopped() {
        return !whyStopped().isEmpty() && !view.text(learner("state")).equals("CATCHING_UP");
    }

    /**
     * Returns whether the service is a client that has deregistered because it was idle. The state of its learner is
     * then stale.
     */
    public boolean isAway() {
        return view.flag("/roles/client/away");
    }

    /**
     * Returns the last instance that the learner has delivered; -1 if the service has no learner that follows the log.
     */
    public long delivered() {
        return isAway() ? -1 : view.number(learner("delivered"), -1);
    }

    /**
     * Returns the highest instance that any role of the service knows to be decided; 0 if no role reports such an
     * instance.
     */
    long highestDecided() {
        return LongStream.of(view.number(ACCEPTOR + "watermark", 0), view.number(PROPOSER + "watermark", 0),
                view.number("/roles/learner/known", 0), delivered()).max().orElseThrow();
    }

    /**
     * Describes the first late consumer. A consumer is late if it is far behind. It is also late if this learner has
     * dropped the consumer's next values because of a retention limit, or will drop them soon. The result is a sentence
     * without its full stop; empty if no consumer is late.
     */
    String lateConsumer() {
        for (int i = 0; !view.text("/log/consumers/" + i + "/name").isEmpty(); i++) {
            String at = "/log/consumers/" + i + "/";
            String called = quoted(view.text(at + "name"));
            long behind = view.number(at + "valuesBehind", -1);
            long percent = percent(at + "retentionUsed");
            // Compare the text, because flag() would also return false for a missing field.
            if (view.text(at + "retained").equals("false")) {
                return "The retention of " + name + " has passed " + called;
            }
            if (ConsumerHealth.isLate(behind, percent)) {
                return called + " has " + (behind < 0 ? "many" : String.valueOf(behind)) + " values before it"
                        + (percent < 0 ? "" : ", which take " + percent + " % of the retention of " + name);
            }
        }
        return "";
    }

    /** Describes a checkpoint that retention has passed or is near to, as {@link #lateConsumer} does. */
    String lateCheckpoint() {
        String at = "/log/oldestCheckpoint/";
        String called = CheckpointInfo.inWords(printable(view.text(at + "name")), view.number(at + "instance", 0));
        long percent = percent(at + "retentionUsed");
        if (view.text(at + "retained").equals("false")) {
            return "The retention of " + name + " has passed " + called + ", so no application can start from it";
        }
        return ConsumerHealth.isLate(0, percent)
                ? "The log after " + called + " takes " + percent + " % of the retention of " + name : "";
    }

    /** Returns the instance of the last erasure that the learner has delivered; 0 if it knows of none. */
    long lastErasure() {
        return hasPresentViews() && !hasStopped() ? view.number(learner("erasure/instance"), 0) : 0;
    }

    /** Returns the members that have not confirmed the {@link #lastErasure} to the learner. */
    List<String> erasureMissing() {
        return IntStream.iterate(0, i -> i + 1).mapToObj(i -> view.text(learner("erasure/missing/" + i)))
                .takeWhile(member -> !member.isEmpty()).toList();
    }

    /** Returns the limits of the learner's retention; null if the service reports no log on a disk. */
    @Nullable
    RetentionLimits retention() {
        return view.text("/log/usedBytes").isEmpty() ? null
                : new RetentionLimits(view.number("/log/retentionAgeMillis", Long.MAX_VALUE),
                        view.number("/log/retentionBytes", Long.MAX_VALUE),
                        view.number("/log/retentionInstances", Long.MAX_VALUE));
    }

    /** Returns the limits of the cluster as the learner knows them; null below protocol level 5. */
    @Nullable
    RetentionLimits clusterRetention() {
        String text = view.text("/log/clusterRetention");
        try {
            return text.isEmpty() ? null : RetentionLimits.parse("clusterRetention", text);
        } catch (ConfigurationException ofAnotherVersion) {
            return null;
        }
    }

    /** Returns the configured limits of retention that do not apply at the learner; empty if all apply. */
    String overruledRetention() {
        return view.text("/log/overruledRetention");
    }

    /**
     * Says when retention drops the learner's oldest values, in a sentence without a full stop. It is empty unless the
     * learner has a disk and a limit.
     */
    String valuesGo() {
        RetentionLimits limits = retention();
        if (limits == null) {
            return "";
        }
        ChosenLimits max = limits.toChosen();
        List<String> when = new ArrayList<>();
        if (max.ageMillis() != Long.MAX_VALUE) {
            when.add("at the age of " + limits.textOf("age") + firstExpiry(max.ageMillis()));
        }
        if (max.bytes() != Long.MAX_VALUE) {
            when.add("beyond " + limits.textOf("bytes") + share(view.number("/log/retainedBytes", 0), max.bytes()));
        }
        if (max.instances() != Long.MAX_VALUE) {
            when.add("beyond " + max.instances() + " instances"
                    + share(delivered() + 1 - view.number("/log/firstInstance", 1), max.instances()));
        }
        return when.isEmpty() ? "" : "The oldest values go " + String.join(", or ", when);
    }

    private String firstExpiry(long ageMillis) {
        try {
            return " (from " + Instant.parse(view.text("/log/firstTime")).plusMillis(ageMillis)
                    .truncatedTo(ChronoUnit.SECONDS) + " on)";
        } catch (DateTimeException hasNoTime) {
            return "";
        }
    }

    private static String share(long used, long max) {
        return " (" + Math.clamp(Math.round(100.0 * used / max), 0, 100) + " % used)";
    }

    /**
     * Returns whether the learner's log has taken three quarters of the room that its disk has for it, and retention
     * allows more than the rest.
     */
    boolean outgrowsDisk() {
        long used = view.number("/log/usedBytes", 0);
        long free = view.number("/log/freeBytes", Long.MAX_VALUE);
        return free < used / 3 && view.number("/log/retentionBytes", Long.MAX_VALUE) - used > free;
    }

    /** Reads the fraction at a JSON pointer, and returns it as a percentage; -1 if the view has no number there. */
    private long percent(String pointer) {
        try {
            return Math.round(100 * Double.parseDouble(view.text(pointer)));
        } catch (NumberFormatException ignored) {
            return -1;
        }
    }

    /**
     * Returns a consumer's name in quotes, with control characters replaced so that they cannot affect a terminal. Only
     * a client that ignores the rules for names can create a name with such characters.
     */
    public static String quoted(String consumer) {
        return "'" + printable(consumer) + "'";
    }

    /** Replaces control characters, and the marks that would reverse the rest of a sentence. */
    static String printable(String text) {
        return text.replaceAll("[\\p{Cc}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]", "?");
    }

    /** Returns in words the state of the service's main role; "ready" if the service reports none. */
    public String stateInWords() {
        String state = switch (type) {
            case ACCEPTOR -> status();
            case PROPOSER, REPLICA -> view.text(PROPOSER + "state");
            case LEARNER, CLIENT -> view.text(learner("state"));
        };
        return state.isEmpty() ? "ready" : inWords(state);
    }

    /** Turns the name of a state, such as {@code CATCHING_UP}, into words. */
    public static String inWords(String state) {
        return state.toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
