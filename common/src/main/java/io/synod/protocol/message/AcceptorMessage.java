package io.synod.protocol.message;

/** What acceptors are told. A {@code switch} over it has no {@code default}. */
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
