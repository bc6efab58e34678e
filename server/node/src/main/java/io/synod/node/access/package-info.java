/** Tokens, tickets and the audit log, which the guard of HTTP calls uses. */
@NullMarked
package io.synod.node.access;

import org.jspecify.annotations.NullMarked;
