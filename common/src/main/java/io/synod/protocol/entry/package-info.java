/**
 * The entries of the log. Each batch is a list of entries. A batch with no entry is a no-op. A client encodes each
 * entry once, and other nodes pass the entry on as bytes.
 */
@NullMarked
package io.synod.protocol.entry;

import org.jspecify.annotations.NullMarked;
