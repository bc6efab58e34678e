/**
 * How a service finds its configuration, and says why it cannot start. {@link io.synod.cluster.PaxosProperties}
 * declares the properties.
 */
@NullMarked
package io.synod.config;

import org.jspecify.annotations.NullMarked;
