/** The acceptor as a deterministic state machine that promises, accepts and trims. */
@NullMarked
package io.synod.acceptor;

import org.jspecify.annotations.NullMarked;
