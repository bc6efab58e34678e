/** What every role of a node is built from, and what the node asks of each role. */
@NullMarked
package io.synod.node.part;

import org.jspecify.annotations.NullMarked;
