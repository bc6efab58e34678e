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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps each {@link EndedLog} of a node as a file {@code store/ended-LOG} in each of its durable stores (rule R4). The
 * file is empty, so it needs no room on a full disk, and has nothing that could be damaged. It moves with a store that
 * is set aside, and a backup leaves it out.
 *
 * @param stores the directories of the node's durable stores
 */
public record EndedLogNotes(List<Path> stores, Logger log) implements OutputSink {

    private static final String PREFIX = "ended-";

    /** Returns the notes of a node whose stores are open. */
    public static EndedLogNotes of(NodeDescription node) {
        List<Path> stores = new ArrayList<>();
        if (node.has(RoleType.ACCEPTOR)
                && node.properties().get(PaxosProperties.ACCEPTOR_STORAGE) == StorageKind.DURABLE) {
            stores.add(node.acceptorDirectory().resolve(BackupLayout.STORE));
        }
        if (node.has(RoleType.LEARNER)
                && node.properties().get(PaxosProperties.LEARNER_STORAGE) == StorageKind.DURABLE) {
            stores.add(node.learnerDirectory().resolve(BackupLayout.STORE));
        }
        return new EndedLogNotes(stores, Logger.of(EndedLogNotes.class));
    }

    /** Tells a node that has not started yet of every log that one of its stores notes as ended. */
    public void replayTo(Node node) throws IOException {
        for (Path store : stores) {
            for (Path file : StoreFiles.list(store)) {
                String name = String.valueOf(file.getFileName());
                if (name.startsWith(PREFIX) && name.matches(PREFIX + "[0-9a-f]{16}")) {
                    LogId ended = LogId.parse(name.substring(PREFIX.length()));
                    log.info("This node takes no part in log {}, as {} says", ended, file);
                    node.rememberEnded(ended);
                }
            }
        }
    }

    /** Syncs on the loop's thread, so that the note is durable before a supervisor can see that the node has failed. */
    @Override
    public void accept(Output output) {
        if (output instanceof EndedLog ended) {
            for (Path store : stores) {
                write(store.resolve(PREFIX + ended.log()));
            }
        }
    }

    private void write(Path file) {
        try {
            if (!Files.exists(file)) {
                StoreFiles.write(file, List.of());
            }
        } catch (IOException e) {
            log.error("The end of the log could not be recorded as {} ({}): make sure that this node is not started on"
                    + " that store again", file, e.toString());
        }
    }
}
