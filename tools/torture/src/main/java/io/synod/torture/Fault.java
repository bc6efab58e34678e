package io.synod.torture;

import io.synod.cli.cluster.ServiceName;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Something that is done to the cluster. Processes are named by the founding process whose place they have.
 *
 * @param atMillis when it is due, from the start of the torture
 * @param millis for how long a disturbance lasts; 0 for a procedure, which takes as long as it needs
 * @param kind what
 * @param leader whether the process that leads at that time is hit in the place of the first victim
 * @param victims whom; empty if the kind says that
 * @param hung the processes that hang while a new log is begun; empty for other kinds
 * @param percent of the datagrams that are lost; of no meaning for other kinds
 */
record Fault(long atMillis, long millis, Kind kind, boolean leader, List<ServiceName> victims, List<ServiceName> hung,
        int percent) {

    /** Says what a fault does. Disturbances come first, and the operator's procedures follow from {@link #WIPE} on. */
    enum Kind {
        /** The victim is killed by {@code kill -9}, and started again afterwards. */
        KILL,
        /** All processes are killed at once, and started again together. */
        KILL_ALL,
        /** The victim is halted by {@code SIGSTOP}, and continued afterwards. */
        PAUSE,
        /** The victim is halted for longer than its callers wait. It accepts connections, and does not answer. */
        HANG,
        /** The victim is halted and continued many times a second. */
        SLOW,
        /** No datagram reaches the victim. */
        CUT_IN,
        /** None of the victim's datagrams arrive. */
        CUT_OUT,
        /** What the first victim sends to the second does not arrive. */
        CUT_LINK,
        /** The victims are a minority, and exchange neither datagrams nor HTTP with the other processes. */
        PARTITION,
        /** Datagrams between all are lost at random. */
        LOSS,
        /** The disk of an acceptor is nearly full. */
        FILL,
        /** The victim is killed, and starts on empty directories. An acceptor rejoins, and a learner catches up. */
        WIPE,
        /** A new host replaces the running victim, which is switched off as soon as it may be. */
        REPLACE,
        /** The victim's host is lost for good, and a new host replaces it. */
        REPLACE_LOST,
        /** The victim's learner is killed, gets a flipped bit and loses a file, and must heal by itself. */
        DAMAGE,
        /** The victim's learner runs without a disk or with a small one for a while, and must then become whole. */
        SHRINK,
        /** A backup is made. */
        BACKUP,
        /** The victims, a majority of the acceptors, lose their disks, and the cluster is recovered. */
        RECOVER,
        /** The newest backup is restored. */
        RESTORE,
        /** The oldest of the last three backups is restored. */
        RESTORE_OLDER,
        /** The backup that was restored last is restored once more. */
        RESTORE_AGAIN;

        boolean isProcedure() {
            return compareTo(WIPE) >= 0;
        }

        boolean beginsLog() {
            return compareTo(RECOVER) >= 0;
        }

        String words() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** Returns the same fault at another time. */
    Fault at(long dueMillis) {
        return new Fault(dueMillis, millis, kind, leader, victims, hung, percent);
    }

    /** Returns the same fault with other processes, and without a word about the leader. */
    Fault hitting(List<ServiceName> presentVictims, List<ServiceName> presentHung) {
        return new Fault(atMillis, millis, kind, false, presentVictims, presentHung, percent);
    }

    /** Describes the fault in words. */
    String words() {
        String whom = (leader ? "leader " : "") + names(victims.subList(leader ? 1 : 0, victims.size()));
        return (kind.words() + " " + (kind == Kind.LOSS ? percent + " %" : whom)).strip()
                + (hung.isEmpty() ? "" : " while " + names(hung) + " hangs")
                + (kind.isProcedure() ? "" : String.format(Locale.ROOT, " for %.1f s", millis / 1e3));
    }

    private static String names(List<ServiceName> services) {
        return services.stream().map(ServiceName::toString).collect(Collectors.joining(" "));
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%6.1f s  %s", atMillis / 1e3, words());
    }
}
