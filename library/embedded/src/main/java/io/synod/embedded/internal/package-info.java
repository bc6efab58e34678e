/** The machinery of embedded replicas. It is no API, and may change in any version. */
@NullMarked
package io.synod.embedded.internal;

import org.jspecify.annotations.NullMarked;
