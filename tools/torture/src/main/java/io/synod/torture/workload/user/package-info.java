/** What all workloads share: their users, the values that those users write, and the counts of their calls. */
@NullMarked
package io.synod.torture.workload.user;

import org.jspecify.annotations.NullMarked;
