package io.synod.testing;

import io.synod.LocalCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** One run of copies against each other, drawn from a seed. */
final class CopyRun<T> {

    private static final int STEPS_MIN = 20;
    private static final int STEPS_MAX = 250;
    /** How many calls are under way at a time, for whoever their order depends on. */
    private static final int UNDER_WAY_MAX = 8;

    /** A copy of the object through its lives. */
    private static final class Member<T> {
        private final int id;
        private LocalCopy<T> copy;
        private int applied;

        Member(int id, LocalCopy<T> copy) {
            this.id = id;
            this.copy = copy;
        }

        @Override
        public String toString() {
            return "copy " + id;
        }
    }

    /** A query that waits until its copy has run what was in the log when it came. */
    private record Reading<T>(Member<T> member, byte[] call, int from) {}

    private record Snapshot(int position, byte[] state) {}

    private final Random random;
    private final Supplier<LocalCopy<T>> copies;
    private final List<BiConsumer<? super T, ? super Random>> kinds;
    private final SimulatedLog<T> log;
    private final List<Member<T>> members = new ArrayList<>();
    private final List<byte[]> underWay = new ArrayList<>();
    private final List<Reading<T>> readings = new ArrayList<>();
    private final List<Snapshot> snapshots = new ArrayList<>();

    CopyRun(long seed, Supplier<LocalCopy<T>> copies, List<BiConsumer<? super T, ? super Random>> kinds) {
        this.random = new Random(seed);
        this.copies = copies;
        this.kinds = kinds;
        this.log = new SimulatedLog<>(seed);
    }

    /** Runs to the end; returns the log, to be run again. */
    SimulatedLog<T> run() {
        for (int i = random.nextInt(2, 4); i > 0; i--) {
            members.add(new Member<>(members.size(), copies.get()));
        }
        int kills = random.nextInt(1, 12);
        for (int step = random.nextInt(STEPS_MIN, STEPS_MAX); step > 0; step--) {
            int drawn = random.nextInt(100);
            if (drawn < 35) {
                call();
            } else if (drawn < 60) {
                decide();
            } else if (drawn < 100 - kills) {
                goOn(any(members));
            } else if (random.nextBoolean()) {
                snapshot(any(members));
            } else {
                kill(any(members));
            }
        }
        while (!underWay.isEmpty()) {
            decide();
        }
        for (Member<T> member : members) {
            catchUp(member, log.size());
            log.compare(log.size(), member.copy, member.toString());
        }
        log.end();
        log.replay(copies.get());
        return log;
    }

    private <E> E any(List<E> list) {
        return list.get(random.nextInt(list.size()));
    }

    private void call() {
        Member<T> member = any(members);
        BiConsumer<? super T, ? super Random> kind = any(kinds);
        for (byte[] call : member.copy.record(object -> kind.accept(object, random))) {
            if (!member.copy.isCommand(call)) {
                readings.add(new Reading<>(member, call, log.size()));
            } else if (underWay.size() < UNDER_WAY_MAX) {
                underWay.add(call);
            }
        }
    }

    /** A command comes into the log, not always the first that was called. Some come again, by callers who did not learn the outcome. */
    private void decide() {
        if (!underWay.isEmpty()) {
            byte[] call = any(underWay);
            log.append(call);
            if (random.nextInt(20) != 0) {
                underWay.remove(call);
            }
        }
    }

    /** A copy runs some more of the log, and answers the queries that waited for it. */
    private void goOn(Member<T> member) {
        catchUp(member, Math.min(log.size(), member.applied + random.nextInt(8)));
        if (random.nextInt(8) == 0) {
            log.compare(member.applied, member.copy, member.toString());
        }
    }

    private void catchUp(Member<T> member, int position) {
        answer(member);
        while (member.applied < position) {
            log.apply(member.applied, member.copy, member.toString());
            member.applied++;
            answer(member);
        }
    }

    private void answer(Member<T> member) {
        readings.removeIf(reading -> {
            boolean answered = reading.member == member && reading.from <= member.applied;
            if (answered) {
                log.answer(reading.call, member.applied, member.copy, member.toString());
            }
            return answered;
        });
    }

    private void snapshot(Member<T> member) {
        log.compare(member.applied, member.copy, member.toString());
        snapshots.add(new Snapshot(member.applied, member.copy.save()));
    }

    /** A copy begins a new life, from a snapshot if there is one, with another order of what has none. */
    private void kill(Member<T> member) {
        readings.removeIf(reading -> reading.member == member);
        member.copy = copies.get();
        member.applied = 0;
        if (!snapshots.isEmpty()) {
            Snapshot snapshot = any(snapshots);
            member.copy.restore(snapshot.state, random);
            member.applied = snapshot.position;
            log.compare(member.applied, member.copy, member + ", restored from a snapshot,");
        }
    }
}
