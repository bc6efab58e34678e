/** Tools for the threads that call a cluster: batching, hedged calls, timeouts and limits on memory. */
@NullMarked
package io.synod.submission.concurrent;

import org.jspecify.annotations.NullMarked;
