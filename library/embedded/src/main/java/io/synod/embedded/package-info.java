/** {@link io.synod.embedded.EmbeddedSynod} runs a replica inside the application. */
@NullMarked
package io.synod.embedded;

import org.jspecify.annotations.NullMarked;
