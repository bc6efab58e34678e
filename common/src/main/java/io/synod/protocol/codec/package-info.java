/**
 * Encodes and decodes messages. All input is validated: every reader returns either the decoded result or a
 * {@link io.synod.protocol.codec.RejectReason}, and never throws. {@code docs/internals/wire-format.md} specifies the
 * bytes.
 */
@NullMarked
package io.synod.protocol.codec;

import org.jspecify.annotations.NullMarked;
