/** The workloads that list and erase streams. */
@NullMarked
package io.synod.torture.workload.erase;

import org.jspecify.annotations.NullMarked;
