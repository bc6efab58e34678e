/** Locks that work across processes. They are implemented as a replicated object. */
@NullMarked
package io.synod.lock;

import org.jspecify.annotations.NullMarked;
