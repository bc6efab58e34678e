/** Decides when a learner checks its store, and what it takes from whom to make that store whole. */
@NullMarked
package io.synod.node.policy.repair;

import org.jspecify.annotations.NullMarked;
