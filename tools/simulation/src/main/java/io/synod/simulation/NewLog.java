package io.synod.simulation;

import io.synod.protocol.ClusterLayout;
import io.synod.protocol.membership.Continuation;

/**
 * The log that a recovery or a restore begins.
 *
 * @param continuation what it takes over from former logs
 * @param level the protocol level that it is formed with
 * @param founders its first members
 */
record NewLog(Continuation continuation, int level, ClusterLayout founders) {}
