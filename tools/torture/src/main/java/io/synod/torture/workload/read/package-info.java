/** The workloads that read the log. */
@NullMarked
package io.synod.torture.workload.read;

import org.jspecify.annotations.NullMarked;
