/** A node refuses a call with a problem in the sense of RFC 9457, whichever server sends the response. */
@NullMarked
package io.synod.node.problem;

import org.jspecify.annotations.NullMarked;
