/**
 * What both a node and the command line know about retention: its limits, what each learner holds, how many copies the
 * log has, and which checkpoints are kept.
 */
@NullMarked
package io.synod.retention;

import org.jspecify.annotations.NullMarked;
