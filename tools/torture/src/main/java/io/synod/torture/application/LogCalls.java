package io.synod.torture.application;

import io.synod.model.Selection;
import io.synod.model.Write;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The calls of an {@link Application} that the clients of all languages have. */
public interface LogCalls {

    /**
     * A value that a reader was given.
     *
     * @param id null if the value is erased
     */
    record Item(Mark at, @Nullable String id, List<String> streams) {}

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

    /** Returns the last position of a stream by the list of streams; null if it is not listed. Linearizable. */
    @Nullable
    Mark lastOf(String stream) throws IOException, InterruptedException;

    /**
     * Erases a stream, and returns where the erasure is. The log is right unless another log began during the call.
     *
     * @param upTo the last value to erase; null for all so far
     */
    Mark erase(String stream, @Nullable Mark upTo) throws IOException, InterruptedException;
}
