package io.synod.protocol.message;

/** A message for learners, including the learner inside a client. A {@code switch} over it has no {@code default}. */
public sealed interface LearnerMessage extends Message
        permits Accepted,
        AcceptorBeacon,
        Challenge,
        Heartbeat,
        LearnerRegistered,
        Locate,
        LocateKey,
        ReadAnswer,
        Report,
        TrimState,
        Trimmed {}
