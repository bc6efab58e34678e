package io.synod.torture.application;

import io.synod.model.Selection;
import io.synod.model.Write;
import java.io.IOException;
import java.util.List;

/** The calls of an {@link Application} that the clients of all languages have. */
public interface LogCalls {

    /** A value that a reader was given. */
    record Item(Mark at, String id) {}

    /** The values that a reader was given, and where the reader goes on. */
    record Page(List<Item> items, Mark next) {}

    /**
     * Makes the writes one after the other, without waiting in between, and returns their outcomes.
     *
     * @param log the log that the places in the conditions belong to
     */
    List<Outcome> append(List<Write> writes, String log) throws IOException, InterruptedException;

    /** Returns the end of the log. The call is linearizable. */
    Mark position() throws IOException, InterruptedException;

    /** Reads up to the end of the log. The call is linearizable. */
    Page read(Selection selection, Mark from) throws IOException, InterruptedException;

    /** Returns what a subscription has got. The subscription stays open for a call that goes on at the page's end. */
    Page follow(Selection selection, Mark from) throws IOException, InterruptedException;
}
