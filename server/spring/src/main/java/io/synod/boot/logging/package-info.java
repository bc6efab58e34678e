/** Keeps an output that nobody reads, or a log file on a hung disk, from stopping any thread of a service. */
@NullMarked
package io.synod.boot.logging;

import org.jspecify.annotations.NullMarked;
