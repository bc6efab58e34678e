/** The application's end of a connection by URL: the WebSocket, and the calls and sessions within it. */
@NullMarked
package io.synod.internal.remote;

import org.jspecify.annotations.NullMarked;
