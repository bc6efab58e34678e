package io.synod.node.acceptor.storage;

import static io.synod.node.acceptor.storage.StoreBench.marked;

import io.synod.acceptor.state.AcceptorWrite;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.LogId;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The stores in {@code acceptors-0.7.0.zip}, and the writes from which release 0.7.0 made them, one commit for each.
 *
 * <ul>
 *   <li>{@code killed} has the writes of {@link #small}. It was flushed twice, so it has votes in SST files, and
 *       its write-ahead log is a reused one that ends in outdated records.
 *   <li>{@code flushing} is the same store, killed during a third flush and after a commit of {@link #LATER}.
 *   <li>{@code restarted} is the same store after a stop and a start, killed after one commit of 100 KB.
 *   <li>{@code large} has the writes of {@link #large}, and was stopped.
 *   <li>{@code format-1} is the store of acceptor 0 in the system tests' {@code released-19f5f1d.tar.xz}.
 * </ul>
 */
final class OldStores {

    static final AcceptorWrite LATER = new AcceptorWrite.Promised(new Ballot(10, 0, 1));
    /** Only trimmed and overwritten batches have this text. */
    static final String DEAD = "<dead>";

    private OldStores() {}

    /** Returns writes of all kinds that a member makes. Its last write is a promise. */
    static List<AcceptorWrite> small() {
        List<StorageId> ids = List.of(StoreBench.STORAGE, new StorageId(1, 8), new StorageId(2, -9));
        Membership first = Membership.configured(7, new ClusterLayout(3, 2, 3, false), Quorums.majority(3), 1);
        List<AcceptorWrite> writes = new ArrayList<>();
        for (int id = 0; id < ids.size(); id++) {
            writes.add(new AcceptorWrite.StorageNoted(id, ids.get(id)));
        }
        writes.add(new AcceptorWrite.LogFormed(new LogId(7)));
        writes.add(new AcceptorWrite.MembershipsKnown(
                new Memberships(new LogId(7), LogId.UNKNOWN, first.formed(ids), 1, null, 1)));
        for (int instance = 1; instance <= 15; instance++) {
            writes.add(StoreBench.accepted(instance, instance <= 5 ? 400 : 100));
        }
        writes.add(new AcceptorWrite.WatermarkKnown(4));
        writes.add(new AcceptorWrite.TrimAdvanced(2));
        writes.add(new AcceptorWrite.BatchAccepted(7, new Ballot(8, 1, -1), Bytes.ofUtf8("another")));
        writes.add(new AcceptorWrite.Promised(new Ballot(9, 0, 1)));
        return writes;
    }

    /** Returns votes that fill several segments, with a gap between their instances and an empty batch. */
    static List<AcceptorWrite> large() {
        List<AcceptorWrite> writes = new ArrayList<>(List.of(new AcceptorWrite.LogFormed(new LogId(7))));
        for (int instance = 1; instance <= 40; instance++) {
            writes.add(marked(instance, instance <= 4 ? DEAD : "<" + instance + ">", 100_000));
        }
        writes.addAll(List.of(marked(4, "<4>", 10), StoreBench.accepted(5_000, 0), new AcceptorWrite.TrimAdvanced(3)));
        return writes;
    }

    /** Unpacks one of the stores into a directory of its name, and returns that directory. */
    static Path unpack(String store, Path parent) throws IOException {
        return unpack("/acceptors-0.7.0.zip", store, parent);
    }

    static Path unpack(String archive, String store, Path parent) throws IOException {
        try (InputStream in = Objects.requireNonNull(OldStores.class.getResourceAsStream(archive));
                ZipInputStream zip = new ZipInputStream(in)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().startsWith(store + "/")) {
                    Path file = parent.resolve(entry.getName());
                    Files.createDirectories(Objects.requireNonNull(file.getParent()));
                    Files.copy(zip, file);
                }
            }
        }
        return parent.resolve(store);
    }
}
