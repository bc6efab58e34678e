package io.synod.simulation.disk;

import io.synod.simulation.disk.SimulatedFileSystem.Operation;
import io.synod.simulation.random.SeededRandom;
import java.io.IOException;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Changes the files of Jimfs, and knows what of them is durable. It promises no more than this:
 *
 * <ul>
 *   <li>The sync of a file makes its bytes durable, and the sync of a directory the names in it. Until then
 *       {@link Sectors} says what is left of the bytes.
 *   <li>The changes of one name become durable in their order. Those of different names have no order.
 *   <li>A move within a directory is atomic. A move between directories may leave both names, but never none.
 * </ul>
 */
final class Medium {

    /** Opens or makes a file or directory. */
    @FunctionalInterface
    interface Opening<T> {
        T open() throws IOException;
    }

    /** A file or directory, whatever its names are. Some names come from a real clock, so none decides an order. */
    private static final class Node {
        final boolean isDirectory;
        final Map<String, Node> names = new LinkedHashMap<>();
        final Map<String, Node> durableNames = new LinkedHashMap<>();
        /** The changes of names that are not durable, the oldest first. */
        final List<Change> pending = new ArrayList<>();
        Sectors sectors = new Sectors();
        /** The offset of a byte that cannot be read; negative if there is none. */
        long unreadableAt = -1;

        Node(boolean isDirectory) {
            this.isDirectory = isDirectory;
        }

        void sync() {
            List.copyOf(pending).forEach(Change::persist);
            sectors.sync();
        }

        /** Removes some names, and gives the last of them to a node if there is one. */
        Change change(@Nullable Node node, String... changed) {
            Change change = new Change(this, List.of(changed), node);
            pending.stream().filter(earlier -> earlier.names.stream().anyMatch(change.names::contains))
                    .forEach(change.needed::add);
            pending.add(change);
            change.applyTo(names);
            return change;
        }
    }

    /** An atomic change of a directory. */
    private static final class Change {
        final Node directory;
        final List<String> names;
        final @Nullable Node node;
        /** The changes that are durable no later than this one. */
        final List<Change> needed = new ArrayList<>();

        Change(Node directory, List<String> names, @Nullable Node node) {
            this.directory = directory;
            this.names = names;
            this.node = node;
        }

        void applyTo(Map<String, Node> entries) {
            names.forEach(entries::remove);
            if (node != null) {
                entries.put(names.getLast(), node);
            }
        }

        void persist() {
            if (directory.pending.remove(this)) {
                needed.forEach(Change::persist);
                applyTo(directory.durableNames);
            }
        }
    }

    /** A file or directory that is open, under whichever name it has by now. */
    final class Handle {
        private final Node node;

        private Handle(Node node) {
            this.node = node;
        }

        long size() {
            return node.sectors.cachedLength();
        }

        void read(long position, int bytes) throws IOException {
            reads++;
            bytesRead += Math.clamp(size() - position, 0, bytes);
            if (failure(Operation.READ) != null
                    || node.unreadableAt >= position && node.unreadableAt < position + bytes) {
                throw new IOException(IO_ERROR);
            }
        }

        /** @param caching gives the same bytes to Jimfs */
        void write(long position, byte[] bytes, Opening<?> caching) throws IOException {
            step();
            long growth = Math.max(0, position + bytes.length - size());
            if (growth > freeBytes) {
                throw new IOException("No space left on device");
            }
            var _ = caching.open();
            freeBytes -= growth;
            node.sectors.write(Math.toIntExact(position), bytes);
            if (failure(Operation.WRITE) != null) {
                throw new IOException(IO_ERROR);
            }
        }

        void truncate(long size) {
            freeBytes += Math.max(0, size() - size);
            node.sectors.truncate(Math.toIntExact(size));
        }

        void sync() throws IOException {
            step();
            SeededRandom random = failure(Operation.SYNC);
            if (random != null) {
                node.sectors.syncSome(random);
                throw new IOException(IO_ERROR);
            }
            node.sync();
        }
    }

    private record Fault(Operation operation, SeededRandom random) {}

    private static final String IO_ERROR = "Input/output error";

    private final Node root = new Node(true);
    private long steps;
    private long reads;
    private long bytesRead;
    private long stepsLeft = Long.MAX_VALUE;
    private long freeBytes = SimulatedFileSystem.UNLIMITED_BYTES;
    private @Nullable Fault fault;
    private int sparedOperations;

    void failAfter(long count) {
        stepsLeft = count;
    }

    void fail(Operation operation, int spared, SeededRandom random) {
        fault = new Fault(operation, random);
        sparedOperations = spared;
    }

    void heal() {
        stepsLeft = Long.MAX_VALUE;
        fault = null;
    }

    void setFreeBytes(long bytes) {
        freeBytes = bytes;
    }

    void withoutFaults(Runnable reading) {
        Fault due = fault;
        fault = null;
        try {
            reading.run();
        } finally {
            fault = due;
        }
    }

    long reads() {
        return reads;
    }

    long bytesRead() {
        return bytesRead;
    }

    long steps() {
        return steps;
    }

    private void step() throws IOException {
        steps++;
        if (stepsLeft-- <= 0) {
            throw new IOException("the power is off");
        }
    }

    /** Returns what decides the effects of a failure; null if this operation does not fail. */
    private @Nullable SeededRandom failure(Operation operation) {
        Fault due = fault;
        if (due == null || due.operation() != operation || sparedOperations-- > 0) {
            return null;
        }
        fault = null;
        return due.random();
    }

    Handle handle(Path path) {
        return new Handle(nodeOf(path));
    }

    /** Changes what the disk has of a file, which the cache then shows too. */
    void damage(Path path, Consumer<Sectors> damage) throws IOException {
        Node node = nodeOf(path);
        node.sectors.sync();
        damage.accept(node.sectors);
        node.sectors = node.sectors.rebooted();
        Files.write(path, node.sectors.durable());
    }

    void makeUnreadable(Path path, int position) throws IOException {
        nodeOf(path).unreadableAt = position;
    }

    /** Runs an operation that makes a path if it is missing. */
    <T> T write(Path path, Opening<T> opening) throws IOException {
        step();
        T opened = opening.open();
        if (find(path) == null) {
            parentOf(path).change(new Node(Files.isDirectory(path)), nameOf(path));
        }
        return opened;
    }

    void link(Path link, Path existing) throws IOException {
        step();
        Files.createLink(link, existing);
        parentOf(link).change(nodeOf(existing), nameOf(link));
    }

    void move(Path from, Path to, CopyOption... options) throws IOException {
        step();
        Files.move(from, to, options);
        if (parentOf(from).equals(parentOf(to))) {
            parentOf(to).change(nodeOf(from), nameOf(from), nameOf(to));
        } else {
            Change arrival = parentOf(to).change(nodeOf(from), nameOf(to));
            parentOf(from).change(null, nameOf(from)).needed.add(arrival);
        }
    }

    void delete(Path path) throws IOException {
        step();
        Files.delete(path);
        freeBytes += nodeOf(path).sectors.cachedLength();
        parentOf(path).change(null, nameOf(path));
    }

    void cutPower(Path volume, SeededRandom random) throws IOException {
        heal();
        Node former = find(volume);
        if (former == null) {
            return;
        }
        dropCache(volume, former);
        // The loss of everything shows a missing sync soonest, and the loss of a part shows a wrong order.
        if (random.nextBoolean()) {
            persistSome(former, random);
        }
        parentOf(volume).change(new Node(true), nameOf(volume)).persist();
        load(volume, former, new HashMap<>());
    }

    private void dropCache(Path path, Node directory) throws IOException {
        for (Map.Entry<String, Node> entry : directory.names.entrySet()) {
            Path child = path.resolve(entry.getKey());
            dropCache(child, entry.getValue());
            Files.delete(child);
        }
    }

    private static void persistSome(Node node, SeededRandom random) {
        for (Change change : List.copyOf(node.pending)) {
            if (random.nextBoolean()) {
                change.persist();
            }
        }
        node.sectors.syncSome(random);
        List.copyOf(node.durableNames.values()).forEach(child -> persistSome(child, random));
    }

    /** @param loaded the first name of each file so far, to which its other names become links */
    private void load(Path path, Node directory, Map<Node, Path> loaded) throws IOException {
        for (Map.Entry<String, Node> entry : directory.durableNames.entrySet()) {
            Path child = path.resolve(entry.getKey());
            Node node = entry.getValue();
            Path first = loaded.putIfAbsent(node, child);
            if (node.isDirectory) {
                load(write(child, () -> Files.createDirectory(child)), node, loaded);
            } else if (first == null) {
                nodeOf(write(child, () -> Files.write(child, node.sectors.durable()))).sectors =
                        node.sectors.rebooted();
            } else {
                link(child, first);
            }
        }
        nodeOf(path).sync();
    }

    private @Nullable Node find(Path path) {
        Node node = root;
        for (Path name : path.normalize()) {
            node = node == null ? null : node.names.get(name.toString());
        }
        return node;
    }

    private Node nodeOf(Path path) {
        return Objects.requireNonNull(find(path), path::toString);
    }

    private Node parentOf(Path path) {
        return nodeOf(Objects.requireNonNull(path.getParent()));
    }

    private static String nameOf(Path path) {
        return String.valueOf(path.getFileName());
    }
}
