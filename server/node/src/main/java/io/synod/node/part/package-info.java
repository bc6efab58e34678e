/** The objects that every role's part is built from, and the interface through which the node uses each part. */
@NullMarked
package io.synod.node.part;

import org.jspecify.annotations.NullMarked;
