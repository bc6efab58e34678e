/**
 * The library that applications use. {@link io.synod.Synod} connects to a cluster, and {@link io.synod.Log} appends to
 * the log and reads it. {@link io.synod.Replicated} keeps an object of the application in the same state in every
 * process.
 */
@NullMarked
package io.synod;

import org.jspecify.annotations.NullMarked;
