/** Turns the arguments and the state of replicated objects into bytes, and back. */
@NullMarked
package io.synod.internal.state;

import org.jspecify.annotations.NullMarked;
