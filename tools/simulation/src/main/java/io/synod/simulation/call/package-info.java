/**
 * What lies between the applications of a run and the roles: the production classes through which they submit, and the
 * readers and consumers of streams.
 */
@NullMarked
package io.synod.simulation.call;

import org.jspecify.annotations.NullMarked;
