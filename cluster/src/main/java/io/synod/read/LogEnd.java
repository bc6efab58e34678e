package io.synod.read;

import io.synod.protocol.LogId;

/** The last instance that a learner has delivered, and its log. */
public record LogEnd(LogId log, long instance) {}
