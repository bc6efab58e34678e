/** The benchmarks of erasure, repair and a growing log. */
@NullMarked
package io.synod.benchmarks.storage;

import org.jspecify.annotations.NullMarked;
