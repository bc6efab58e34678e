/**
 * Support for the tests of applications: a cluster inside the test's process, a cluster in containers, and a simulation
 * of replicated objects.
 */
@NullMarked
package io.synod.testing;

import org.jspecify.annotations.NullMarked;
