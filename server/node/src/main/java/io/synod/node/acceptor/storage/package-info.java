/**
 * The acceptor's stores. The durable one gives the write-ahead log its directory and its threads, and converts a store
 * of an earlier format.
 */
@NullMarked
package io.synod.node.acceptor.storage;

import org.jspecify.annotations.NullMarked;
