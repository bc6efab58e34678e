package io.synod.torture;

import java.util.Locale;

/**
 * Something that is done to the cluster for a time.
 *
 * @param atMillis when it begins, from the start of the torture
 * @param millis for how long
 * @param kind what
 * @param victim whom: a process, such as {@code acceptor-0}, {@link #LEADER} for the one whose proposer leads then, or
 *     {@link #ALL}
 * @param other the process at the other end of a link; of no meaning for other kinds
 * @param percent of the datagrams that are lost; of no meaning for other kinds
 */
record Fault(long atMillis, long millis, Kind kind, String victim, String other, int percent) {

    static final String LEADER = "leader";
    static final String ALL = "all";

    /** Says what a fault does. */
    enum Kind {
        /** The victim is killed by {@code kill -9}, and started again afterwards. */
        KILL,
        /** All processes are killed at once, and started again together. */
        KILL_ALL,
        /** The victim is halted by {@code SIGSTOP}, and continued afterwards. */
        PAUSE,
        /** The victim is halted and continued many times a second. */
        SLOW,
        /** No datagram reaches the victim. */
        CUT_IN,
        /** None of the victim's datagrams arrive. */
        CUT_OUT,
        /** What one process sends to one other does not arrive. */
        CUT_LINK,
        /** Datagrams between all are lost at random. */
        LOSS,
        /** The disk of an acceptor is nearly full. */
        FILL,
        /**
         * An acceptor or a learner is killed, and all that it keeps is deleted. When it is back the acceptor is told to
         * rejoin, and the learner takes the log from another.
         */
        WIPE,
        /**
         * A new process is added to the members, and this one removed, and switched off as soon as it may be.
         * Afterwards they change places again; an acceptor returns with an empty store.
         */
        REPLACE
    }

    long endMillis() {
        return atMillis + millis;
    }

    /** Describes the fault in words. */
    String words() {
        String what = kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return switch (kind) {
            case KILL_ALL -> what;
            case CUT_LINK -> what + " " + victim + " > " + other;
            case LOSS -> what + " " + percent + " %";
            case KILL, PAUSE, SLOW, CUT_IN, CUT_OUT, FILL, WIPE, REPLACE -> what + " " + victim;
        };
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%6.1f s  %-32s for %.1f s", atMillis / 1e3, words(), millis / 1e3);
    }
}
