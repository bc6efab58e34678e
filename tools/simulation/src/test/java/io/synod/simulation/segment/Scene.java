package io.synod.simulation.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.learner.segment.LogChange;
import java.io.IOException;
import java.nio.file.Path;

/** One life of a learner's log, scene by scene. A segment has about four instances. */
public enum Scene {
    FIRST_COMMIT, APPENDS, SNAPSHOT, NOTE, REWRITE, REWRITE_OF_SNAPSHOT, CUT, RESTART, COPY, PREPEND, FILL, KILL,
    TRUNCATION, TRUNCATION_AMID_APPENDS, NEW_LOG, SKIP, SKIP_IN_LOG, PREPEND_TO_SKIP, SCRUB, EMPTYING;

    static final int SEGMENT_BYTES = 3_000;

    void play(ModelledLog log) throws IOException, InterruptedException {
        switch (this) {
            case FIRST_COMMIT -> log.append(1);
            case APPENDS -> {
                log.append(8);
                log.append(1);
            }
            case SNAPSHOT -> log.changes().append(1).snapshot().append(2).commit();
            case NOTE -> log.changes().append(1).note(15).append(2).commit();
            case REWRITE -> log.rewrite(2, 3, 7, 16);
            case REWRITE_OF_SNAPSHOT -> {
                log.rewriteSnapshot(11);
                log.purge();
                log.changes().and(new LogChange.ErasuresDropped(0, 16)).commit();
            }
            case CUT -> {
                log.changes().append(1).snapshot().and(new LogChange.SnapshotDropped(11)).and(new LogChange.Cut(11))
                        .append(1).commit();
                log.rewrite(11, 12);
                log.purge();
            }
            case RESTART -> {
                log.append(1);
                log.table.close();
                log.open();
                log.append(1);
            }
            case COPY -> {
                Content copied = log.model;
                Path copy = log.copy(1);
                log.append(1);
                assertThat(ModelledLog.contentOf(copy)).isEqualTo(copied);
            }
            case PREPEND -> {
                log.insert(7, 11);
                log.changes().prepend(7).commit();
            }
            case FILL -> {
                log.changes().prepend(2).commit();
                log.insert(2, 3);
                log.insert(5, 6);
                log.insert(4, 4);
            }
            case KILL -> {
                log.append(1);
                log.open();
                log.append(1);
            }
            case TRUNCATION -> {
                log.changes().append(4).snapshot().commit();
                log.changes().truncate(18).commit();
                log.purge();
            }
            case TRUNCATION_AMID_APPENDS -> {
                log.changes().append(2).snapshot().truncate(19).append(2).commit();
                log.purge();
            }
            case NEW_LOG -> log.changes().append(1).inLog(-8).append(2).commit();
            case SKIP -> {
                log.changes().append(1).note(40).inLog(9).skipTo(40).append(2).commit();
                log.purge();
            }
            case SKIP_IN_LOG -> log.changes().skipTo(45).append(2).commit();
            case PREPEND_TO_SKIP -> {
                log.changes().skipTo(50).commit();
                log.insert(49, 50);
                log.changes().prepend(49).commit();
                log.append(1);
            }
            case SCRUB -> {
                log.changes().snapshot().and(new LogChange.Cut(51)).commit();
                assertThat(log.table.checkOtherFiles().lostSnapshots()).isEmpty();
                log.requirePurged();
            }
            case EMPTYING -> {
                log.append(1);
                log.changes().prepend(1).truncate(0).commit();
                log.append(1);
            }
        }
    }
}
