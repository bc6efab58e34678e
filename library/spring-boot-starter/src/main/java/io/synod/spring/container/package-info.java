/** Runs the handlers of listeners and inbound adapters: claims, retries, parks and resets. This is no API. */
@NullMarked
package io.synod.spring.container;

import org.jspecify.annotations.NullMarked;
