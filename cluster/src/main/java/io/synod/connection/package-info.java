/**
 * The lasting connection between an application and a learner, as far as both ends share it: the frames of its
 * WebSocket, the channels and their messages. It is specified in {@code docs/protocol/connections.md}.
 */
@NullMarked
package io.synod.connection;

import org.jspecify.annotations.NullMarked;
