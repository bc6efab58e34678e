/** The views of a node and of its roles, for health, metrics and operators. */
@NullMarked
package io.synod.node.status;

import org.jspecify.annotations.NullMarked;
