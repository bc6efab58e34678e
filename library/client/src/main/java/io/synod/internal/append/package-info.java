/** Submits values through a client node in this process, and hands their outcomes to the callers. */
@NullMarked
package io.synod.internal.append;

import org.jspecify.annotations.NullMarked;
