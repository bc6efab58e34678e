/** Programs that measure one part of Synod without a cluster. */
@NullMarked
package io.synod.benchmarks.parts;

import org.jspecify.annotations.NullMarked;
