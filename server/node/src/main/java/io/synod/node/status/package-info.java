/** What a node shows of itself and of its roles, for health, metrics and operators. */
@NullMarked
package io.synod.node.status;

import org.jspecify.annotations.NullMarked;
