/** Writes records as JSON, and describes that JSON for {@code openapi.json}. */
@NullMarked
package io.synod.node.schema;

import org.jspecify.annotations.NullMarked;
