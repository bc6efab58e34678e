package io.synod.cli.shared;

import java.io.PrintWriter;

/**
 * Shows a command's progress. On a terminal, one line shows the current state and is rewritten. Other outputs get only
 * the lines that stay.
 */
public final class Progress {

    private static final String ERASE_LINE = "\r\u001b[K";

    private final PrintWriter out;
    private final boolean terminal;
    private boolean lineOpen;

    /** @param terminal whether the line that is current may be rewritten */
    public Progress(PrintWriter out, boolean terminal) {
        this.out = out;
        this.terminal = terminal;
    }

    /** Returns whether standard error is a terminal, as the launcher script has reported. */
    public static boolean isTerminal() {
        return Boolean.getBoolean("synod.terminal");
    }

    /** Replaces the current state. Only a terminal shows the state. */
    public void state(String text) {
        if (terminal) {
            out.print(ERASE_LINE + text);
            out.flush();
            lineOpen = true;
        }
    }

    /** Prints a line that stays. */
    public void line(String text) {
        clear();
        out.println(text);
        out.flush();
    }

    /** Takes the current state away. */
    public void clear() {
        if (lineOpen) {
            out.print(ERASE_LINE);
            out.flush();
            lineOpen = false;
        }
    }
}
