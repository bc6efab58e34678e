/** Reads the delivered log from learners, or from a client node in this process. */
@NullMarked
package io.synod.internal.read;

import org.jspecify.annotations.NullMarked;
