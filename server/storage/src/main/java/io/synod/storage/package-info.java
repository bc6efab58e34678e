/**
 * The parts that the stores of all roles share: a directory that one process holds, the store's identity, the check
 * that durable commits are still there, files of blocks, the RocksDB setup, and the watch on free disk space.
 */
@NullMarked
package io.synod.storage;

import org.jspecify.annotations.NullMarked;
