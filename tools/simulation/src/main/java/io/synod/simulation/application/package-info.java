/**
 * Applications with replicated objects and locks. They run the library's state machines on the clients' hosts, in
 * simulated counterparts of the library's threads.
 */
@NullMarked
package io.synod.simulation.application;

import org.jspecify.annotations.NullMarked;
