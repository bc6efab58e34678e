/** The command {@code tools/benchmarks/run}, with one class for each benchmark. */
@NullMarked
package io.synod.benchmarks;

import org.jspecify.annotations.NullMarked;
