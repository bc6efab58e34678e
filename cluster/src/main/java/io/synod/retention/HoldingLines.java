package io.synod.retention;

import io.synod.protocol.ChosenLimits;
import io.synod.protocol.InstanceRanges;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Writes and reads a {@link Holding} as lines of text, for other learners and for the verdict on a cluster. */
public final class HoldingLines {

    private static final String DROPPED = "dropped ";

    private HoldingLines() {}

    public static List<String> of(Holding holding) {
        Holding.Lack lack = holding.lack();
        List<String> lines =
                new ArrayList<>(List.of(Boolean.toString(holding.hasDisk()), Long.toString(holding.first()),
                        Long.toString(holding.last()), lack.holes().toString(), Long.toString(lack.behindThrough()),
                        Long.toString(lack.givenUpThrough()), line(holding.policy().toLimits()),
                        line(holding.ordered()), line(holding.limits().toLimits()), line(holding.reach())));
        if (holding.policy().droppedThrough() > 0) {
            lines.add(DROPPED + holding.policy().droppedThrough());
        }
        return lines;
    }

    private static String line(ChosenLimits limits) {
        return limits.ageMillis() + " " + limits.bytes() + " " + limits.instances();
    }

    /**
     * Reads a holding. It ignores further lines, so that a later version can add some.
     *
     * @throws IllegalArgumentException if a line has another form
     * @throws java.util.NoSuchElementException if a line or a number is missing
     */
    public static Holding read(Iterator<String> in) {
        Holding read = new Holding(Boolean.parseBoolean(in.next()), Long.parseLong(in.next()),
                Long.parseLong(in.next()),
                new Holding.Lack(InstanceRanges.parse(in.next()), Long.parseLong(in.next()), Long.parseLong(in.next())),
                Retention.of(limits(in.next())), limits(in.next()), Retention.of(limits(in.next())), limits(in.next()));
        String further = in.hasNext() ? in.next() : "";
        long dropped = further.startsWith(DROPPED) ? Long.parseLong(further.substring(DROPPED.length())) : 0;
        return new Holding(read.hasDisk(), read.first(), read.last(), read.lack(), read.policy().drop(dropped),
                read.ordered(), read.limits().drop(dropped), read.reach());
    }

    private static ChosenLimits limits(String line) {
        Iterator<String> in = List.of(line.split(" ", -1)).iterator();
        return new ChosenLimits(Long.parseLong(in.next()), Long.parseLong(in.next()), Long.parseLong(in.next()));
    }
}
