/**
 * Decides which instances and snapshots a learner keeps, and how replicated objects survive when their
 * values are dropped. The servers and the simulation store the bytes.
 */
@NullMarked
package io.synod.node.policy.retention;

import org.jspecify.annotations.NullMarked;
