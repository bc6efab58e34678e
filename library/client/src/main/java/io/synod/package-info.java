/**
 * The library that applications use. {@link io.synod.Synod} connects to a cluster, and {@link io.synod.Log} appends to
 * the log and reads it. {@link io.synod.Replicated} gives every process a copy of an application's object, and keeps
 * the copies equal.
 */
@NullMarked
package io.synod;

import org.jspecify.annotations.NullMarked;
