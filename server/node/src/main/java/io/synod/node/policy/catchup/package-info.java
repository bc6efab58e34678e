/** Decides how a learner takes the log from other learners. The servers and the simulation make the calls. */
@NullMarked
package io.synod.node.policy.catchup;

import org.jspecify.annotations.NullMarked;
