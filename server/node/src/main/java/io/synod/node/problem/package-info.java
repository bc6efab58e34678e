/** How a node refuses a call: as a problem in the sense of RFC 9457, whichever server answers with it. */
@NullMarked
package io.synod.node.problem;

import org.jspecify.annotations.NullMarked;
