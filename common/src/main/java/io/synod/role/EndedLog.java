package io.synod.role;

import io.synod.protocol.LogId;

/**
 * A role has stopped, because the log in its store has a successor. The service records that durably, and gives the log
 * to the node at every later start, since the successor's members may be out of reach by then (rule R4).
 */
public record EndedLog(LogId log) implements Output {}
