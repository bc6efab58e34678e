package io.synod.protocol.message;

/**
 * A message for clients only. A {@code switch} over this interface has no {@code default}, so a new type of message
 * breaks the build until it is handled.
 */
public sealed interface ClientMessage extends Message
        permits KeyLocated,
        LeaderHint,
        Located,
        SubmitRefused {}
