/** Describes JSON for {@code openapi.json}. */
@NullMarked
package io.synod.node.schema;

import org.jspecify.annotations.NullMarked;
