/**
 * The library of applications: {@link io.synod.Synod} connects to a cluster, {@link io.synod.Log} appends to the log and reads it, and
 * {@link io.synod.Replicated} is an object of the application that is the same in every process.
 */
@NullMarked
package io.synod;

import org.jspecify.annotations.NullMarked;
