/**
 * The format of a backup: its folders, its note and its checksums. The command line and the learner both write and read
 * backups.
 */
@NullMarked
package io.synod.backup;

import org.jspecify.annotations.NullMarked;
