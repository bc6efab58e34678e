/** What the load generator drives in a benchmark. Each target is a program, since each turn has a JVM of its own. */
@NullMarked
package io.synod.benchmarks.load;

import org.jspecify.annotations.NullMarked;
