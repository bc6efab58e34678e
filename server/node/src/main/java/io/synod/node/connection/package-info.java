/** The learner's end of the connections of applications: their calls, their subscriptions and their sessions. */
@NullMarked
package io.synod.node.connection;

import org.jspecify.annotations.NullMarked;
