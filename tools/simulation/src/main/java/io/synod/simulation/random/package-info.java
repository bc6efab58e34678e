/** The random numbers of a run, which all follow from its seed. */
@NullMarked
package io.synod.simulation.random;

import org.jspecify.annotations.NullMarked;
