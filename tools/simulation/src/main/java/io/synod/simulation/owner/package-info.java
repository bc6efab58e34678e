/** Processes that contend for one consumer, its operators, and the checks of the rules W1 to W6. */
@NullMarked
package io.synod.simulation.owner;

import org.jspecify.annotations.NullMarked;
