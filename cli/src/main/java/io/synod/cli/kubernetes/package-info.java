/** The command that makes a cluster's keys and tokens as secrets of Kubernetes, and rotates those keys. */
@NullMarked
package io.synod.cli.kubernetes;

import org.jspecify.annotations.NullMarked;
