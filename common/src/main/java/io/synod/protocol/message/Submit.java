package io.synod.protocol.message;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;

/**
 * Client to proposer: entries for the log.
 *
 * @param logId the log that the entries are for. It is named because another log may have a session with the same id
 * @param attempt numbers the client's submits, so that an answer can name the submit that it refers to
 * @param entries one or more entries as {@link io.synod.protocol.entry} lays them out; a genesis entry is refused
 */
public record Submit(LogId logId, long attempt, Bytes entries) implements ProposerMessage {}
