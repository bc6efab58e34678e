/** Decides when a kept state of a stream may be used, and which commands share an append. */
@NullMarked
package io.synod.internal.aggregate;

import org.jspecify.annotations.NullMarked;
