/**
 * Reads the acceptors' and the learners' stores of formats 1 and 2, which RocksDB keeps, and deletes their files after
 * a conversion. No other package knows those formats.
 */
@NullMarked
package io.synod.node.oldstore;

import org.jspecify.annotations.NullMarked;
