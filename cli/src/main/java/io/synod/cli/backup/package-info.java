/**
 * The commands {@code backup}, {@code restore} and {@code recover}. They copy a log into a backup, and begin a new log
 * from a backup or from the learners that are left.
 */
@NullMarked
package io.synod.cli.backup;

import org.jspecify.annotations.NullMarked;
