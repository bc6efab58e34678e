/** The benchmark that does the same jobs through every interface, and its programs in Java. */
@NullMarked
package io.synod.benchmarks.interfaces;

import org.jspecify.annotations.NullMarked;
