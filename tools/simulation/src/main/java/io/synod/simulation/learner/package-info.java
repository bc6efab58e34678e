/**
 * The service around a simulated learner: its disk, its checkpoints, and the calls that it answers and makes. The
 * production state machines decide; the classes here stand in for the threads, files and HTTP calls of the servers.
 */
@NullMarked
package io.synod.simulation.learner;

import org.jspecify.annotations.NullMarked;
