/** The load generator, and the commands that put a cluster under load with it. */
@NullMarked
package io.synod.cli.load;

import org.jspecify.annotations.NullMarked;
