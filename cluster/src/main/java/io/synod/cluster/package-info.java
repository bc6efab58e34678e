/** Describes a cluster and how to reach it, for programs that use a cluster or start one of its nodes. */
@NullMarked
package io.synod.cluster;

import org.jspecify.annotations.NullMarked;
