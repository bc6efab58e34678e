/**
 * The keys of a cluster, and the sealing of datagrams with them. This package defines which keys are derived for which
 * senders, and what a seal authenticates. It uses the ciphers of the JDK, and knows nothing of sockets or files.
 */
@NullMarked
package io.synod.protocol.seal;

import org.jspecify.annotations.NullMarked;
