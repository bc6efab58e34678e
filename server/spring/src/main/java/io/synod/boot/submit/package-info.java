/** Reads the writes that come by HTTP and by WebSocket, and describes why an append was refused. */
@NullMarked
package io.synod.boot.submit;

import org.jspecify.annotations.NullMarked;
