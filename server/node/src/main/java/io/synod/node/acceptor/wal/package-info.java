/**
 * The write-ahead log in which an acceptor keeps its state. It has no thread and no clock, and uses only the file layer
 * and {@code java.nio}, so the simulation runs it on its own disks. {@code docs/protocol/storage.md} has the rules,
 * from A1 on, and the format.
 */
@NullMarked
package io.synod.node.acceptor.wal;

import org.jspecify.annotations.NullMarked;
