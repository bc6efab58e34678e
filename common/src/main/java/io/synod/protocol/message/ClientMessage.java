package io.synod.protocol.message;

/**
 * A message for clients only. A {@code switch} over this interface has no {@code default}, so that a new message must
 * be handled.
 */
public sealed interface ClientMessage extends Message
        permits KeyLocated,
        LeaderHint,
        Located,
        SubmitRefused {}
