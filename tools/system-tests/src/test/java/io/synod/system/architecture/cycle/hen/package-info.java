/** A cycle of two packages, on purpose. */
@NullMarked
package io.synod.system.architecture.cycle.hen;

import org.jspecify.annotations.NullMarked;
