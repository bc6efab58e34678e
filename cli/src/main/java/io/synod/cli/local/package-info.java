/** The commands that start and stop a local cluster, show its log files, and run the demo on it. */
@NullMarked
package io.synod.cli.local;

import org.jspecify.annotations.NullMarked;
