/** Locks that hold across processes, as a replicated object. */
@NullMarked
package io.synod.lock;

import org.jspecify.annotations.NullMarked;
