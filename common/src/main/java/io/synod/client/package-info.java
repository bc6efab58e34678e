/**
 * The client role. It opens sessions, sends numbered values in blocks, resends them, fails over between proposers, and
 * reports each value's outcome. The code is deterministic and single-threaded. It uses no clock, thread, I/O or logger.
 */
@NullMarked
package io.synod.client;

import org.jspecify.annotations.NullMarked;
