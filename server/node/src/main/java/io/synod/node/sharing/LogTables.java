package io.synod.node.sharing;

import io.synod.protocol.LogPosition;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Looks at the bounded tables of the log's state. A look may wait. A node that cannot look finds a table empty, so that
 * an outage is not taken for a full share.
 */
@FunctionalInterface
public interface LogTables {

    List<String> consumerNames();

    /** Returns true only if all these consumers exist. It spares a standby's claims the list of all names. */
    default boolean hasConsumers(List<String> names) {
        return false;
    }

    /** Returns how many values each consumer has parked; nothing if the given value is among them. */
    default Map<String, Integer> parkedBeside(String consumer, LogPosition value) {
        return Map.of();
    }

    /** Returns how many objects the log has; nothing if the given one is among them. */
    default OptionalInt objectsBeside(String object) {
        return OptionalInt.empty();
    }
}
