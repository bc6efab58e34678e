/** The workloads that write to the log. */
@NullMarked
package io.synod.torture.workload.write;

import org.jspecify.annotations.NullMarked;
