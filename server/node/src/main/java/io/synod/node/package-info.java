/** A node with any set of roles, put together from plain properties. {@link io.synod.node.ServerNode} is the way in. */
@NullMarked
package io.synod.node;

import org.jspecify.annotations.NullMarked;
