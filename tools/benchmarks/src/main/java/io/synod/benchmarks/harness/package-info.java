/** What the benchmarks share: processes, clusters, turns and tables. */
@NullMarked
package io.synod.benchmarks.harness;

import org.jspecify.annotations.NullMarked;
