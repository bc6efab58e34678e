/** Keeps a limited token from taking all of anything that callers share, and tells who holds how much. */
@NullMarked
package io.synod.node.sharing;

import org.jspecify.annotations.NullMarked;
