/** Decides what a learner submits and answers when a consumer is claimed, renewed, released, reset or unblocked. */
@NullMarked
package io.synod.node.policy.ownership;

import org.jspecify.annotations.NullMarked;
