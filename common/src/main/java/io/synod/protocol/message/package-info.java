/**
 * The messages, each a record that implements {@link io.synod.protocol.message.Message}. {@code docs/protocol.md} says
 * when each is sent, and {@code docs/internals/wire-format.md} specifies its bytes.
 */
@NullMarked
package io.synod.protocol.message;

import org.jspecify.annotations.NullMarked;
