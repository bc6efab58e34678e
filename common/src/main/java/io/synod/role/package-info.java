/**
 * The interface that every role implements. A role is given a message or the end of a round, with the time as an
 * argument, and records its effects as data. This package depends only on the JDK and {@code protocol}, and uses no
 * clock, thread, I/O, logger or unordered iteration.
 */
@NullMarked
package io.synod.role;

import org.jspecify.annotations.NullMarked;
