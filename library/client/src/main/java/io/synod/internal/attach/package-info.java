/** What a {@code Synod} stands on: sockets to a cluster elsewhere, or nodes in this process. */
@NullMarked
package io.synod.internal.attach;

import org.jspecify.annotations.NullMarked;
