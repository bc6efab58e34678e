/**
 * Relays the sessions of applications that are connected by URL: their entries go to the leader, and what the log makes
 * of those entries goes back. It is specified in {@code docs/protocol/connections.md}.
 */
@NullMarked
package io.synod.learner.relay;

import org.jspecify.annotations.NullMarked;
