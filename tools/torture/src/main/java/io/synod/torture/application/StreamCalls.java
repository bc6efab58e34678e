package io.synod.torture.application;

import io.synod.model.Selection;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The calls of an {@link Application} that read streams and decide on them. An update goes in steps, because the
 * torture must record each decision before the library knows of it. A caller has one update under way at a time.
 */
public interface StreamCalls {

    /** The methods of the library that update streams. */
    enum Form {
        WHOLE,
        RETAINED,
        FROM_POSITION
    }

    /** What the function of an update does. */
    enum Decision {
        APPEND,
        NOTHING,
        THROW
    }

    /** A history, which claims to have all selected values from a place on. */
    record Seen(Mark from, LogCalls.Page page) {}

    /**
     * What an update has done next. With neither part, it has ended as a decision without an append demands.
     *
     * @param seen the function was called with this history, and waits for its decision
     * @param outcome the update has ended with a position or with an error of the library
     */
    record Step(@Nullable Seen seen, @Nullable Outcome outcome) {}

    /** Reads all retained values of streams. The call is linearizable. */
    Seen readStreams(Selection streams) throws IOException, InterruptedException;

    /** @param from where the history of {@link Form#FROM_POSITION} begins */
    Step beginUpdate(String caller, Selection streams, Form form, Mark from) throws IOException, InterruptedException;

    /** @param id the value that {@link Decision#APPEND} appends to all streams of the update */
    Step decide(String caller, Decision decision, String id) throws IOException, InterruptedException;
}
