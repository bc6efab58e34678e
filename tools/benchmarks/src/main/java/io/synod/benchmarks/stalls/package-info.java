/** Finds out what the nodes of a cluster did while values were slow. */
@NullMarked
package io.synod.benchmarks.stalls;

import org.jspecify.annotations.NullMarked;
