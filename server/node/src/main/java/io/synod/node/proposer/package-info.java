/** The proposer's part of a node: its settings, its log lines, and the calls that it answers. */
@NullMarked
package io.synod.node.proposer;

import org.jspecify.annotations.NullMarked;
