/**
 * The interface that every role implements. The node's event loop calls a role for each message and at the end of each
 * iteration, and passes the time as an argument. The role records its effects as data. This package depends only on the
 * JDK and {@code protocol}, and uses no clock, thread, I/O, logger or unordered iteration.
 */
@NullMarked
package io.synod.role;

import org.jspecify.annotations.NullMarked;
