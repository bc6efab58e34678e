/**
 * Describes a cluster and how to reach it, for programs that use a cluster or start one of its nodes. The package reads
 * configuration files, key files and token files. Within this module, only the package {@code health} depends on it.
 */
@NullMarked
package io.synod.cluster;

import org.jspecify.annotations.NullMarked;
