/** The benchmarks that measure what a feature or an idle cluster costs, and where the processor time goes. */
@NullMarked
package io.synod.benchmarks.cost;

import org.jspecify.annotations.NullMarked;
