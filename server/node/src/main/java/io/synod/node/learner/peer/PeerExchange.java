package io.synod.node.learner.peer;

import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** One HTTP request of another learner and its response, whichever server carries them. One thread uses it. */
public interface PeerExchange {

    /** Returns the path and query of the request, as they were sent. */
    String target();

    /** Returns a header of the request; null if it has none of that name. */
    @Nullable
    String requestHeader(String name);

    /** Sets a header of the response, before its body is begun. */
    void setHeader(String name, String value);

    /** Returns a header of the response; null if it was not set. */
    @Nullable
    String header(String name);

    /** Begins the body of a response with status 200. */
    OutputStream body() throws IOException;
}
