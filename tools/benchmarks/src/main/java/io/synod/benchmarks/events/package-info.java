/** The comparison with PostgreSQL as an event store. */
@NullMarked
package io.synod.benchmarks.events;

import org.jspecify.annotations.NullMarked;
