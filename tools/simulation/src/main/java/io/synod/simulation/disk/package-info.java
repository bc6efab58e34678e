/**
 * The disks of simulated nodes. Files are in a file system in memory, and a simple table stands in for the RocksDB of
 * the indexes. All other code above the files is the product's.
 */
@NullMarked
package io.synod.simulation.disk;

import org.jspecify.annotations.NullMarked;
