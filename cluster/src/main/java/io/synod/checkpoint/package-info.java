/** The format of a checkpoint's file, which learners write and read, and which the command line finds in backups. */
@NullMarked
package io.synod.checkpoint;

import org.jspecify.annotations.NullMarked;
