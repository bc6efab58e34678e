/**
 * The workloads through which a torture uses a cluster. A {@code Workload} calls the product as the manual tells users
 * to, and records each call and each answer in the history. {@link io.synod.torture.workload.Workloads} lists the
 * workloads of a run.
 */
@NullMarked
package io.synod.torture.workload;

import org.jspecify.annotations.NullMarked;
