/** Finds what a learner has lost or never had, and takes it from other learners or from copies of a store. */
@NullMarked
package io.synod.node.learner.repair;

import org.jspecify.annotations.NullMarked;
