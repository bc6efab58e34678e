/** The bytes of values that belong to streams, and of appends with conditions. Proposers and acceptors take them for plain values (rule T1). */
@NullMarked
package io.synod.protocol.stream;

import org.jspecify.annotations.NullMarked;
