package io.synod.torture;

import io.synod.cli.cluster.ServiceName;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.torture.Fault.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Draws the faults of a run. They follow only from the seed, the time and the founding processes.
 *
 * <p>Disturbances and procedures each come in rounds, in which the kinds have a random order. The first rounds are
 * dense, so that a short run meets many kinds. Later rounds leave more time between faults, and only some of them kill
 * processes, because a torture spends most of its processor time on starting JVMs.
 */
final class FaultSchedule {

    /** The bounds of a time, in milliseconds. */
    private record Span(long min, long max) {}

    private static final long FIRST_MILLIS = 1_000;
    /** No fault is due this close to the end. */
    private static final long LAST_MILLIS = 2_000;
    private static final Span FIRST_DISTURBANCE_GAP = new Span(500, 2_000);
    private static final Span DISTURBANCE_GAP = new Span(1_000, 14_000);
    private static final Span FIRST_PROCEDURE_GAP = new Span(4_000, 12_000);
    private static final Span PROCEDURE_GAP = new Span(80_000, 120_000);
    private static final Span FIRST_STORE_GAP = new Span(12_000, 20_000);
    private static final Span STORE_GAP = new Span(120_000, 240_000);
    private static final Span DISTURBANCE = new Span(200, 6_000);
    /** A partition outlasts an election, and often the deadlines of calls. */
    private static final Span PARTITION = new Span(2_000, 15_000);
    private static final Span HANG = new Span(15_000, 45_000);
    private static final int LOSS_PERCENT_MAX = 40;
    private static final int ROUNDS_A_KILL = 2;
    private static final int ROUNDS_A_KILL_ALL = 5;

    private static final List<Kind> DISTURBANCES = List.of(Kind.PAUSE, Kind.HANG, Kind.SLOW, Kind.CUT_IN,
            Kind.CUT_OUT, Kind.CUT_LINK, Kind.PARTITION, Kind.LOSS, Kind.FILL);
    /** These disturbances cost nothing, so all rounds but the first have them twice. */
    private static final List<Kind> CHEAP = List.of(Kind.PAUSE, Kind.CUT_LINK, Kind.PARTITION, Kind.LOSS);
    /** A round begins with a backup, and has these sequences in a random order. */
    private static final List<List<Kind>> PROCEDURES =
            List.of(List.of(Kind.WIPE), List.of(Kind.REPLACE), List.of(Kind.REPLACE_LOST), List.of(Kind.RECOVER),
                    List.of(Kind.BACKUP, Kind.RESTORE), List.of(Kind.RESTORE_OLDER, Kind.RESTORE_AGAIN));

    private final SplittableRandom random;
    private final List<ServiceName> founders;
    private final List<Fault> faults = new ArrayList<>();
    private long atMillis = FIRST_MILLIS;

    private FaultSchedule(SplittableRandom random, List<ServiceName> founders) {
        this.random = random;
        this.founders = founders;
    }

    /**
     * Draws the faults of a run, in the order in which they are due.
     *
     * @param millis how long the run lasts
     * @param founders the processes with which the cluster begins
     */
    static List<Fault> draw(long seed, long millis, List<ServiceName> founders) {
        SplittableRandom random = new SplittableRandom(seed);
        FaultSchedule disturbances = new FaultSchedule(random.split(), founders);
        for (int round = 0; disturbances.atMillis < millis; round++) {
            disturbances.drawDisturbances(round);
        }
        FaultSchedule procedures = new FaultSchedule(random.split(), founders);
        for (int round = 0; procedures.atMillis < millis; round++) {
            procedures.drawProcedures(round);
        }
        FaultSchedule stores = new FaultSchedule(random.split(), founders);
        for (int round = 0; stores.atMillis < millis; round++) {
            stores.drawStoreFaults(round);
        }
        List<Fault> all = new ArrayList<>(disturbances.faults);
        all.addAll(stores.faults);
        all.addAll(procedures.faults);
        return all.stream().filter(fault -> fault.atMillis() < millis - LAST_MILLIS)
                .sorted(Comparator.comparingLong(Fault::atMillis)).toList();
    }

    /** Returns the acceptor whose disk is small. That disk is mounted, so the acceptor is never replaced. */
    static ServiceName lasting(List<ServiceName> founders) {
        return founders.stream().filter(service -> service.type().hosts(RoleType.ACCEPTOR)).toList().getLast();
    }

    private void drawDisturbances(int round) {
        List<Kind> kinds = new ArrayList<>(DISTURBANCES);
        if (round > 0) {
            kinds.addAll(CHEAP);
        }
        if (round % ROUNDS_A_KILL == 0) {
            kinds.add(Kind.KILL);
        }
        Collections.shuffle(kinds, random);
        if (round % ROUNDS_A_KILL_ALL == 1) {
            kinds.add(random.nextInt(kinds.size() / 2), Kind.KILL_ALL);
        }
        for (Kind kind : kinds) {
            faults.add(disturbance(kind));
            atMillis += within(round == 0 ? FIRST_DISTURBANCE_GAP : DISTURBANCE_GAP);
        }
    }

    private Fault disturbance(Kind kind) {
        long millis = within(kind == Kind.HANG ? HANG : kind == Kind.PARTITION ? PARTITION : DISTURBANCE);
        boolean leader = random.nextInt(3) == 0;
        ServiceName victim = anyOf(leader ? with(RoleType.PROPOSER) : founders);
        return switch (kind) {
            case KILL_ALL -> new Fault(atMillis, millis / 4, kind, false, List.of(), List.of(), 0);
            case LOSS -> new Fault(atMillis, millis, kind, false, List.of(), List.of(),
                    1 + random.nextInt(LOSS_PERCENT_MAX));
            case FILL -> new Fault(atMillis, millis, kind, false, List.of(lasting(founders)), List.of(), 0);
            case PARTITION -> new Fault(atMillis, millis, kind, random.nextBoolean(), minority(), List.of(), 0);
            case CUT_LINK -> new Fault(atMillis, millis, kind, leader,
                    List.of(victim, anyOf(without(with(RoleType.ACCEPTOR), victim))), List.of(), 0);
            default -> new Fault(atMillis, millis, kind, leader, List.of(victim), List.of(), 0);
        };
    }

    /** Draws one process of each role, beginning with the proposer, and sometimes the client-service. */
    private List<ServiceName> minority() {
        List<ServiceName> minority = new ArrayList<>();
        for (RoleType role : List.of(RoleType.PROPOSER, RoleType.ACCEPTOR, RoleType.LEARNER)) {
            if (minority.stream().noneMatch(service -> service.type().hosts(role))) {
                minority.add(anyOf(with(role)));
            }
        }
        if (random.nextInt(3) == 0) {
            minority.addAll(ofType(NodeType.CLIENT));
        }
        return minority;
    }

    private void drawProcedures(int round) {
        List<List<Kind>> sequences = new ArrayList<>(PROCEDURES);
        Collections.shuffle(sequences, random);
        sequences.addFirst(List.of(Kind.BACKUP));
        for (Kind kind : sequences.stream().flatMap(List::stream).toList()) {
            faults.add(new Fault(atMillis, 0, kind, false, victims(kind), hung(kind), 0));
            atMillis += within(round == 0 || kind == Kind.BACKUP ? FIRST_PROCEDURE_GAP : PROCEDURE_GAP);
        }
    }

    /** These procedures depend on no other, so they fall between the others wherever their time comes. */
    private void drawStoreFaults(int round) {
        for (Kind kind : List.of(Kind.DAMAGE, Kind.SHRINK)) {
            atMillis += within(round == 0 ? FIRST_STORE_GAP : STORE_GAP);
            faults.add(new Fault(atMillis, 0, kind, false, List.of(anyOf(with(RoleType.LEARNER))), List.of(), 0));
        }
    }

    private List<ServiceName> victims(Kind procedure) {
        List<ServiceName> members = founders.stream().filter(service -> service.type() != NodeType.CLIENT).toList();
        return switch (procedure) {
            case WIPE -> List.of(anyOf(members.stream().filter(member -> member.type() != NodeType.PROPOSER).toList()));
            case REPLACE, REPLACE_LOST -> List.of(anyOf(without(members, lasting(founders))));
            case RECOVER -> without(with(RoleType.ACCEPTOR), anyOf(with(RoleType.ACCEPTOR)));
            default -> List.of();
        };
    }

    /** A recovery does without a silent proposer, but a restore needs an answer from every member. */
    private List<ServiceName> hung(Kind procedure) {
        List<ServiceName> candidates = new ArrayList<>(ofType(NodeType.CLIENT));
        if (procedure == Kind.RECOVER) {
            candidates.addAll(ofType(NodeType.PROPOSER));
        }
        // Recoveries are rarer than restores.
        boolean hangs = random.nextInt(4) < (procedure == Kind.RECOVER ? 3 : 1);
        return procedure.beginsLog() && hangs && !candidates.isEmpty() ? List.of(anyOf(candidates)) : List.of();
    }

    private List<ServiceName> with(RoleType role) {
        return founders.stream().filter(service -> service.type() != NodeType.CLIENT && service.type().hosts(role))
                .toList();
    }

    private List<ServiceName> ofType(NodeType type) {
        return founders.stream().filter(service -> service.type() == type).toList();
    }

    private static List<ServiceName> without(List<ServiceName> services, ServiceName spared) {
        return services.stream().filter(service -> !service.equals(spared)).toList();
    }

    private long within(Span span) {
        return random.nextLong(span.min, span.max);
    }

    private ServiceName anyOf(List<ServiceName> services) {
        return services.get(random.nextInt(services.size()));
    }
}
