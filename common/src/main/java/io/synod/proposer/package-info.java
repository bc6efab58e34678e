/**
 * The proposer elects a leader, runs phase 1 to find the batches that must be proposed again, and runs phase 2 for many
 * instances at a time. This package uses no clock, thread, I/O, logger or Spring.
 */
@NullMarked
package io.synod.proposer;

import org.jspecify.annotations.NullMarked;
