/**
 * The commands that measure for how long a cluster delivers nothing when its leader is killed or its members change.
 */
@NullMarked
package io.synod.torture.pause;

import org.jspecify.annotations.NullMarked;
