/** The figures of {@code tools/benchmarks/run latency}, with their tables and their picture. */
@NullMarked
package io.synod.benchmarks.latency;

import org.jspecify.annotations.NullMarked;
