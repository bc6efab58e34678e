/**
 * Runs the commands of the log at this process's copy of a replicated object, and stores the snapshots of that copy.
 */
@NullMarked
package io.synod.internal.replicate;

import org.jspecify.annotations.NullMarked;
