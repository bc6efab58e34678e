/**
 * The learner role, which does no I/O. It finds out which instances are decided, delivers their values in order, and
 * drops duplicates. A configured learner and the learner inside a client are the same class.
 */
@NullMarked
package io.synod.learner;

import org.jspecify.annotations.NullMarked;
