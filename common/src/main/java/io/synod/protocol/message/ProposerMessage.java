package io.synod.protocol.message;

/** A message for proposers. A {@code switch} over it has no {@code default}. */
public sealed interface ProposerMessage extends Message
        permits AcceptRefused,
        Accepted,
        AcceptorBeacon,
        ChallengeResponse,
        ClockReading,
        Forward,
        ForwardRefused,
        Heartbeat,
        Preempted,
        PromisePage,
        Report,
        Repropose,
        Submit,
        Trimmed {}
