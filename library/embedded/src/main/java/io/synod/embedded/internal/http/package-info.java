/** The HTTP port of an embedded replica, for other members, the command line and clients in other processes. */
@NullMarked
package io.synod.embedded.internal.http;

import org.jspecify.annotations.NullMarked;
