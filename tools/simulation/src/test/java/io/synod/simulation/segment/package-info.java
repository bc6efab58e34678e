/** Tests of a learner's segments alone, most of them on a simulated disk. */
@NullMarked
package io.synod.simulation.segment;

import org.jspecify.annotations.NullMarked;
