/** The machinery of {@code CopySimulation}, which runs the library's own state machine. Any release may change it. */
@NullMarked
package io.synod.testing.internal;

import org.jspecify.annotations.NullMarked;
