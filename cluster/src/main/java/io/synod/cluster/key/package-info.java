/** Reads the keys that seal datagrams and the tokens of HTTP calls, and follows changes of a key file. */
@NullMarked
package io.synod.cluster.key;

import org.jspecify.annotations.NullMarked;
