/** The log lines of a node, which go to the logging of whatever application it runs in. */
@NullMarked
package io.synod.logging;

import org.jspecify.annotations.NullMarked;
