/** Declares the properties under {@code paxos}, reads them from configuration files, and checks their values. */
@NullMarked
package io.synod.cluster.property;

import org.jspecify.annotations.NullMarked;
