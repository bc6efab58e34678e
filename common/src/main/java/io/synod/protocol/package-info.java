/**
 * The vocabulary of the protocol: ballots, ids, quorums, limits, and the layout of a cluster. This package depends only
 * on the JDK.
 */
@NullMarked
package io.synod.protocol;

import org.jspecify.annotations.NullMarked;
