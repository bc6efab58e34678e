package io.synod.protocol.message;

/**
 * Leader to the proposer that forwarded a {@link Submit}: the submit was refused. The proposer passes the refusal on to
 * the client as {@link SubmitRefused}.
 *
 * @param client the client's incarnation, the random number that identifies it
 * @param attempt the client's number for the refused submit
 * @param reason why the submit was refused
 * @param leaderId the id of the proposer that leads, as in {@link SubmitRefused}
 */
public record ForwardRefused(long client, long attempt, SubmitRefused.Reason reason, int leaderId)
        implements ProposerMessage {}
