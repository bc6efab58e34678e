/**
 * Takes a node into a new log that continues a former one, as {@code synod recover} and {@code synod restore} order it
 * over HTTP. {@link io.synod.node.newlog.NewLogs} takes the steps, and a {@link io.synod.node.newlog.NewLogNote} keeps
 * the order for later starts.
 */
@NullMarked
package io.synod.node.newlog;

import org.jspecify.annotations.NullMarked;
