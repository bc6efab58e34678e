/** What {@code tools/benchmarks/run peers} measures beside Synod, and the clients that put it and Synod under load. */
@NullMarked
package io.synod.peers;

import org.jspecify.annotations.NullMarked;
