package io.synod.node.http;

import io.synod.node.problem.ProblemException;
import java.io.IOException;

/** Answers one kind of call. Many threads call a handler at a time, and each may block. */
@FunctionalInterface
public interface Handler {

    /** @throws ProblemException to refuse the call, before the response has begun */
    void respond(Request request) throws IOException, InterruptedException;
}
