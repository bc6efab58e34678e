package io.synod.protocol.message;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;

/**
 * Client to proposer: entries for the log. From protocol level 5 on, a configured learner sends it too (rule U1).
 *
 * @param logId the log that the entries are for. The submit names its log because another log may have a session with
 *     the same id
 * @param attempt the client's number for this submit; an answer repeats the number
 * @param entries one or more entries in the format of {@link io.synod.protocol.entry}; a genesis entry is refused
 */
public record Submit(LogId logId, long attempt, Bytes entries) implements ProposerMessage {}
