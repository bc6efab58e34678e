/** Decides which checkpoints a learner fetches from the other learners (rule O2). The servers make the calls. */
@NullMarked
package io.synod.node.policy.exchange;

import org.jspecify.annotations.NullMarked;
