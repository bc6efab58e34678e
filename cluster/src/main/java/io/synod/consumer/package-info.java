/** The loop of a consumer, which the library, the starter, the command line and the simulation share. */
@NullMarked
package io.synod.consumer;

import org.jspecify.annotations.NullMarked;
