package io.synod.protocol.message;

/** What learners are told, also the one inside a client. A {@code switch} over it has no {@code default}. */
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
