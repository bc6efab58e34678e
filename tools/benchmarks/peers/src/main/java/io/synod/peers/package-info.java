/** What {@code tools/benchmarks/peers/run} measures beside Synod, and the clients that put it and Synod under load. */
@NullMarked
package io.synod.peers;

import org.jspecify.annotations.NullMarked;
