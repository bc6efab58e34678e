/** The table of all HTTP calls, their handlers, and the JSON that they take and give. */
@NullMarked
package io.synod.node.api;

import org.jspecify.annotations.NullMarked;
