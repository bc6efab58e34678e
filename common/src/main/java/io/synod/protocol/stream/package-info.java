/**
 * The byte formats of values that belong to streams, and of conditional appends. Proposers and acceptors treat both as
 * plain values (rule T1).
 */
@NullMarked
package io.synod.protocol.stream;

import org.jspecify.annotations.NullMarked;
