package io.synod.node;

import io.synod.logging.Logger;
import io.synod.node.newlog.NewLogNote;
import io.synod.node.part.NodeDescription;
import io.synod.protocol.RoleType;
import io.synod.runtime.thread.PeriodicTask;
import io.synod.storage.DamagedStoreException;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Checks what a start needs besides the learner's store: the acceptor's store and the new log's note. Thread-safe. */
public final class NodeScrub {

    private static final Logger log = Logger.of(NodeScrub.class);
    /** A check reads at full speed, and most files of an acceptor are trimmed long before any start. */
    private static final Duration REST = Duration.ofMinutes(10);

    private final ServerNode node;
    private final PeriodicTask task = new PeriodicTask("paxos-scrub");
    private volatile @Nullable String damage;

    NodeScrub(ServerNode node) {
        this.node = node;
    }

    void start() {
        task.start(() -> {
            try {
                check();
            } catch (IOException e) {
                log.warn("The acceptor's store could not be checked: {}", e.toString());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }, REST, REST);
    }

    /** Checks now, and repairs what the process has in memory. {@link #damage} has the rest afterwards. */
    public void check() throws IOException, InterruptedException {
        NodeDescription description = node.core().description();
        try {
            if (description.has(RoleType.ACCEPTOR)) {
                node.acceptor().store().scrub();
            }
            var unused = NewLogNote.overrides(description);
            boolean lacksStore =
                    node.syncAgeMillis(RoleType.ACCEPTOR) != null && node.storage().state().directory() == null;
            damage = lacksStore ? "its acceptor runs without its store, and 'synod status' says what to do" : null;
        } catch (DamagedStoreException | StoreUnusableException e) {
            log.error("The next start would meet damage: {}", e.getMessage());
            damage = e.getMessage();
        }
    }

    /** Returns the damage that this scrub could not repair, with the way out; null for none. */
    public @Nullable String damage() {
        return damage;
    }

    void stop() {
        task.close();
    }
}
