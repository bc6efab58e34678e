/**
 * The lasting connection between an application and a learner, as far as both ends share it: the channels, their
 * messages, and the application's end of a session. It is specified in {@code docs/protocol/connections.md}.
 */
@NullMarked
package io.synod.connection;

import org.jspecify.annotations.NullMarked;
