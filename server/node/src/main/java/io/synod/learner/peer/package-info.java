/** How learners hand the log to each other over HTTP: what one learner serves, and how another takes it. */
@NullMarked
package io.synod.learner.peer;

import org.jspecify.annotations.NullMarked;
