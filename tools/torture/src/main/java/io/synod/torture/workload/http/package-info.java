/** The HTTP calls and WebSockets of the workloads that use no library. */
@NullMarked
package io.synod.torture.workload.http;

import org.jspecify.annotations.NullMarked;
