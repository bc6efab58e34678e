/** The temporary cluster into which a command injects faults. */
@NullMarked
package io.synod.torture.cluster;

import org.jspecify.annotations.NullMarked;
