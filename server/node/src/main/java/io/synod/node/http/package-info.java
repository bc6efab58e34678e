/** Finds, guards and answers an HTTP call, whichever server carries it. */
@NullMarked
package io.synod.node.http;

import org.jspecify.annotations.NullMarked;
