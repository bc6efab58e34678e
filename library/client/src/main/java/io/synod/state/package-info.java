/** How arguments and the state of replicated objects become bytes. For the library itself: no promise that it stays. */
@NullMarked
package io.synod.state;

import org.jspecify.annotations.NullMarked;
