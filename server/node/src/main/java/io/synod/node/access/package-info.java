/** Who may make which call over HTTP, and the audit log, whichever server carries the calls. */
@NullMarked
package io.synod.node.access;

import org.jspecify.annotations.NullMarked;
