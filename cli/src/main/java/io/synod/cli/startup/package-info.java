/** Starts the services of a local cluster in order, and waits until they are ready. */
@NullMarked
package io.synod.cli.startup;

import org.jspecify.annotations.NullMarked;
