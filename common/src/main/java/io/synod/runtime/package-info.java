/**
 * The runtime that hosts the roles. Production and simulation drive the same {@link io.synod.runtime.Node}. The package
 * needs only the JDK.
 */
@NullMarked
package io.synod.runtime;

import org.jspecify.annotations.NullMarked;
