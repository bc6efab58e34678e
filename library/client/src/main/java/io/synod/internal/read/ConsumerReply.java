package io.synod.internal.read;

import io.synod.internal.read.learner.ConsumerView;

/** What has come of a call about a consumer. */
public sealed interface ConsumerReply {

    /** Returns one line for people that says why the call has failed; empty if it has not. */
    default String why() {
        return "";
    }

    record Done(ConsumerView consumer) implements ConsumerReply {}

    /** Another owner's lease lasts. */
    record Owned(String why) implements ConsumerReply {}

    /** The caller's epoch has ended. */
    record Fenced(String why) implements ConsumerReply {}

    /** A client on UDP has no token that lets it make the call, or a deletion has found no consumer. */
    record Unsupported(String why) implements ConsumerReply {}

    /** No learner has served. The call may have been carried out all the same. */
    record Unanswered(String why) implements ConsumerReply {}
}
