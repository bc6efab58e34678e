/**
 * The parts that the stores of all roles share: a directory that one process holds, the store's identity, files of
 * blocks, the RocksDB setup of the indexes, and the watch on free disk space.
 */
@NullMarked
package io.synod.storage;

import org.jspecify.annotations.NullMarked;
