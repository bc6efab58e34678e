package io.synod.model;

import java.util.List;

/** Writes short histories of a cluster that begins with the log L1, and has one value in each instance. */
final class Scene {

    final History history = new History();

    Scene() {
        history.firstLog("L1");
    }

    static Place at(long instance) {
        return new Place(instance, 0);
    }

    WriteCall submit(String id, String... streams) {
        return history.write("writer", Write.of(Write.Value.of(id, streams)));
    }

    Read readAll(String log, String... ids) {
        return read(Selection.ALL, log, ids);
    }

    /** Reads the instances from 1 on. An empty id stands for an instance of which the reader gets nothing. */
    Read read(Selection selection, String log, String... ids) {
        Read read = history.read("reader", selection).from(log, Place.FIRST);
        for (int i = 0; i < ids.length; i++) {
            if (!ids[i].isEmpty()) {
                read.returned(at(i + 1L), ids[i]);
            }
        }
        read.reached(at(ids.length + 1L));
        return read;
    }

    void recover(String log, String continued, long instancesInherited) {
        history.recovering();
        history.recovered(log, continued, instancesInherited);
    }

    List<Promise> broken() {
        return history.judge().violations().stream().map(Violation::promise).toList();
    }
}
