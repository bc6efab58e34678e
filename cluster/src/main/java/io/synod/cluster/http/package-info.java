/** Makes HTTP calls to the services of a cluster, and reads their responses. */
@NullMarked
package io.synod.cluster.http;

import org.jspecify.annotations.NullMarked;
