/**
 * Sends and receives datagrams over one bound, non-blocking {@code DatagramChannel}, and keeps the addresses of peers.
 * The package needs only the JDK.
 */
@NullMarked
package io.synod.udp;

import org.jspecify.annotations.NullMarked;
