/**
 * Runs scenarios of the production classes under a model checker of interleavings. The scenarios themselves are in the
 * packages of the classes that they check.
 */
@NullMarked
package io.synod.interleavings;

import org.jspecify.annotations.NullMarked;
