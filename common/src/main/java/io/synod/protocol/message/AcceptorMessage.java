package io.synod.protocol.message;

/** A message for acceptors. A {@code switch} over it has no {@code default}. */
public sealed interface AcceptorMessage extends Message
        permits Accept,
        DeregisterLearner,
        Form,
        FormReply,
        Heartbeat,
        Prepare,
        ReadQuestion,
        RegisterLearner,
        Report,
        ResendRequest,
        TrimRequest {}
