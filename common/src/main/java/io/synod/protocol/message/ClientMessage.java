package io.synod.protocol.message;

/** A message for clients only. A {@code switch} over it has no {@code default}. */
public sealed interface ClientMessage extends Message
        permits KeyLocated,
        LeaderHint,
        Located,
        SubmitRefused {}
