package io.synod.testing;

import io.synod.LocalCopy;
import io.synod.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The commands of one run in their order, and what every copy must agree on. Not for several threads. */
final class SimulatedLog<T> {

    /** How many calls before a failure its message lists. */
    private static final int LISTED = 8;

    /** A command, and what it came to where it ran first. */
    private static final class Command {
        private final byte[] call;
        private byte @Nullable [] outcome;
        private String text = "";

        Command(byte[] call) {
            this.call = call;
        }
    }

    /** A query that was answered, and after how many commands. */
    private record Answered(byte[] call, int position, byte[] outcome, String text) {}

    private final long seed;
    private final List<Command> commands = new ArrayList<>();
    private final List<Answered> queries = new ArrayList<>();
    /** The states that copies had, by the number of commands that they had run. */
    private final Map<Integer, byte[]> states = new TreeMap<>();

    SimulatedLog(long seed) {
        this.seed = seed;
    }

    int size() {
        return commands.size();
    }

    void append(byte[] call) {
        commands.add(new Command(call));
    }

    /** Runs the command at a position at a copy, which must come to what it came to before, and returns what. */
    Outcome apply(int position, LocalCopy<T> copy, String who) {
        Command command = commands.get(position);
        Outcome outcome = run(copy, command.call, position, who);
        byte[] bytes = copy.canonical(command.call, outcome);
        String text = textOf(outcome);
        if (command.outcome == null) {
            command.outcome = bytes;
            command.text = text;
        } else if (!Arrays.equals(command.outcome, bytes)) {
            throw failure(copy, position, who + " " + text + " for " + copy.describe(command.call)
                    + ", where another copy " + command.text);
        }
        return outcome;
    }

    /** Answers a query at a copy that has run so many commands. */
    void answer(byte[] call, int position, LocalCopy<T> copy, String who) {
        byte[] before = copy.saveCanonical();
        Outcome outcome = run(copy, call, position, who);
        if (!Arrays.equals(before, copy.saveCanonical())) {
            throw failure(copy, position, who + " changed its state by the query " + copy.describe(call)
                    + "; what changes something must be a command");
        }
        queries.add(new Answered(call, position, copy.canonical(call, outcome), who + " " + textOf(outcome)));
    }

    private Outcome run(LocalCopy<T> copy, byte[] call, int position, String who) {
        try {
            return copy.apply(call);
        } catch (IllegalStateException e) {
            throw failure(copy, position, who + " stopped at " + copy.describe(call) + ": " + e.getMessage());
        }
    }

    /** Compares the whole state of a copy with that of others that had run as many commands. */
    void compare(int position, LocalCopy<T> copy, String who) {
        byte[] state = copy.saveCanonical();
        byte[] before = states.putIfAbsent(position, state);
        if (before != null && !Arrays.equals(before, state)) {
            throw failure(copy, position, who + " has another state than another copy had");
        }
    }

    /** Runs everything once more in its order, on a copy that was never killed: each call must come to the same. */
    void replay(LocalCopy<T> copy) {
        int next = 0;
        for (int position = 0; position <= commands.size(); position++) {
            for (; next < queries.size() && queries.get(next).position == position; next++) {
                Answered query = queries.get(next);
                Outcome outcome = run(copy, query.call, position, "a sequential run");
                if (!Arrays.equals(query.outcome, copy.canonical(query.call, outcome))) {
                    throw failure(copy, position, query.text + " for " + copy.describe(query.call)
                            + ", and a sequential run " + textOf(outcome));
                }
            }
            if (states.containsKey(position)) {
                compare(position, copy, "a sequential run");
            }
            if (position < commands.size()) {
                apply(position, copy, "a sequential run");
            }
        }
    }

    /** Puts the queries into the order of the log. */
    void end() {
        queries.sort((one, other) -> Integer.compare(one.position, other.position));
    }

    private AssertionError failure(LocalCopy<T> copy, int position, String what) {
        StringBuilder text = new StringBuilder("seed ").append(seed).append(": ").append(what)
                .append("\nThe commands before it, the last one last:");
        int last = Math.min(position, commands.size() - 1);
        for (int i = Math.max(0, last - LISTED + 1); i <= last; i++) {
            Command command = commands.get(i);
            text.append("\n  ").append(i + 1).append(". ").append(copy.describe(command.call)).append(' ')
                    .append(command.text);
        }
        text.append(
                "\nEvery copy must come to the same from the same commands: no clock, no random numbers, nothing static, no file, ")
                .append("and no order of a HashMap or HashSet. .seed(").append(seed).append(") runs this alone.");
        return new AssertionError(text.toString());
    }

    private static String textOf(Outcome outcome) {
        if (outcome.failure() != null) {
            return "threw " + outcome.failure();
        }
        String text = Arrays.deepToString(new Object[] {outcome.value()});
        return "returned " + text.substring(1, text.length() - 1);
    }
}
