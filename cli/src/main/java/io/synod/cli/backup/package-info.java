/** Backups: how one lies on the disk, how it is fetched from a learner, and when it may take the place of the former one. */
@NullMarked
package io.synod.cli.backup;

import org.jspecify.annotations.NullMarked;
