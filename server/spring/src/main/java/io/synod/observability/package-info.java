/** What a node shows of itself: metrics and health. */
@NullMarked
package io.synod.observability;

import org.jspecify.annotations.NullMarked;
