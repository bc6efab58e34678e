/** Reads the acceptors' stores of formats 1 and 2, which RocksDB keeps, for their conversion. It changes no file. */
@NullMarked
package io.synod.node.oldstore;

import org.jspecify.annotations.NullMarked;
