/**
 * The members of the cluster, the instance from which each membership applies, and the quorum sizes. All types are
 * plain values.
 */
@NullMarked
package io.synod.protocol.membership;

import org.jspecify.annotations.NullMarked;
