/** The plan, the files and the processes of a local cluster. This package has no commands. */
@NullMarked
package io.synod.cli.cluster;

import org.jspecify.annotations.NullMarked;
