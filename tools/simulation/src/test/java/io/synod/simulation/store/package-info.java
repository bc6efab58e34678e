/** Tests of an acceptor's store alone on a simulated disk, where a run takes milliseconds. */
@NullMarked
package io.synod.simulation.store;

import org.jspecify.annotations.NullMarked;
