/**
 * Keeps a learner's log and snapshots in files of their own. {@code docs/protocol/segments.md} has the format and the
 * rules. The package uses only the file layer and {@code java.nio}, so the simulation runs it.
 */
@NullMarked
package io.synod.node.learner.segment;

import org.jspecify.annotations.NullMarked;
