/** Decides, without threads or clocks, how a process gets a lock, keeps it, and takes it from a silent holder. */
@NullMarked
package io.synod.internal.lease;

import org.jspecify.annotations.NullMarked;
