package io.synod.node.newlog;

import io.synod.backup.BackupLayout;
import io.synod.cluster.property.PaxosProperties;
import io.synod.cluster.property.StorageKind;
import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.node.part.NodeDescription;
import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.role.EndedLog;
import io.synod.role.Output;
import io.synod.runtime.Node;
import io.synod.runtime.OutputSink;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps each {@link EndedLog} of a node as a file {@code store/ended-LOG} in each of its durable stores (rule R4). The
 * file is empty, so it needs no room on a full disk, and has nothing that could be damaged. It moves with a store that
 * is set aside, and a backup leaves it out.
 */
public final class EndedLogNotes implements OutputSink {

    /** The directory of a store. */
    public interface Directory {

        /** Returns the names of all files. */
        List<String> list() throws IOException;

        /** Creates an empty file, unless it exists. The file is durable on return. */
        void create(String name) throws IOException;

        /** Returns how messages name a file. */
        String pathOf(String name);
    }

    private record OnDisk(Path store) implements Directory {

        @Override
        public List<String> list() throws IOException {
            List<String> names = new ArrayList<>();
            try (DirectoryStream<Path> files = Files.newDirectoryStream(store)) {
                for (Path file : files) {
                    names.add(String.valueOf(file.getFileName()));
                }
            }
            return names;
        }

        @Override
        public void create(String name) throws IOException {
            if (!Files.exists(store.resolve(name))) {
                StoreFiles.write(store.resolve(name), List.of());
            }
        }

        @Override
        public String pathOf(String name) {
            return store.resolve(name).toString();
        }
    }

    private static final String PREFIX = "ended-";

    private final List<Directory> stores;
    private final Logger log;

    /** @param stores the directories of the node's durable stores */
    public EndedLogNotes(List<Directory> stores, Logger log) {
        this.stores = List.copyOf(stores);
        this.log = log;
    }

    /** Returns the notes of a node whose stores are open. */
    public static EndedLogNotes of(NodeDescription node) {
        List<Directory> stores = new ArrayList<>();
        if (node.has(RoleType.ACCEPTOR)
                && node.properties().get(PaxosProperties.ACCEPTOR_STORAGE) == StorageKind.DURABLE) {
            stores.add(new OnDisk(node.acceptorDirectory().resolve(BackupLayout.STORE)));
        }
        if (node.has(RoleType.LEARNER)
                && node.properties().get(PaxosProperties.LEARNER_STORAGE) == StorageKind.DURABLE) {
            stores.add(new OnDisk(node.learnerDirectory().resolve(BackupLayout.STORE)));
        }
        return new EndedLogNotes(stores, Logger.of(EndedLogNotes.class));
    }

    /** Tells a node that has not started yet of every log that one of its stores notes as ended. */
    public void replayTo(Node node) throws IOException {
        for (Directory store : stores) {
            for (String name : store.list()) {
                if (name.startsWith(PREFIX) && name.matches(PREFIX + "[0-9a-f]{16}")) {
                    LogId ended = LogId.parse(name.substring(PREFIX.length()));
                    log.info("This node takes no part in log {}, as {} says", ended, store.pathOf(name));
                    node.rememberEnded(ended);
                }
            }
        }
    }

    /** Syncs on the loop's thread, so that the note is durable before a supervisor can see that the node has failed. */
    @Override
    public void accept(Output output) {
        if (output instanceof EndedLog ended) {
            for (Directory store : stores) {
                write(store, PREFIX + ended.log());
            }
        }
    }

    private void write(Directory store, String name) {
        try {
            store.create(name);
        } catch (IOException e) {
            log.error("The end of the log could not be recorded as {} ({}): make sure that this node is not started on"
                    + " that store again", store.pathOf(name), e.toString());
        }
    }
}
