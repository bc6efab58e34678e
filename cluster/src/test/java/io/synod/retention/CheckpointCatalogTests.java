package io.synod.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.membership.Continuation;
import io.synod.retention.CheckpointCatalog.Added;
import io.synod.retention.CheckpointCatalog.Entry;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckpointCatalogTests {

    private static final LogId FORMER = new LogId(1);
    private static final LogId LOG = new LogId(2);

    private static Entry<String> at(String name, long instance) {
        return new Entry<>(name, instance, LOG, 0, "state");
    }

    @Test
    void theNewestFewOfEachNameAreKept() {
        Added<String> added =
                new CheckpointCatalog<>(2, null, List.of(at("a", 30), at("b", 15), at("a", 10))).add(at("a", 20), 99);

        assertThat(added.dropped()).containsExactly(at("a", 10));
        assertThat(added.catalog().all(LOG)).containsExactly(at("b", 15), at("a", 20), at("a", 30));
        assertThat(added.catalog().refusal(LOG, "a", 19)).contains("only the newest 2");
        assertThat(added.catalog().refusal(LOG, "a", 20)).isNull();
    }

    @Test
    void anObjectsNewestCheckpointWithinTheLogStaysBesideThoseAheadOfTheLog() {
        String seats = ObjectLayout.SNAPSHOTS + "seats";
        CheckpointCatalog<String> catalog = new CheckpointCatalog<>(1, null, List.of(at(seats, 10)))
                .add(at(seats, 30), 20).catalog().add(at(seats, 40), 29).catalog();

        assertThat(catalog.all(LOG)).containsExactly(at(seats, 10), at(seats, 40));
        assertThat(catalog.add(at(seats, 50), 40).dropped()).containsExactly(at(seats, 10));
        assertThat(catalog.add(at(seats, 50), 50).catalog().all(LOG)).containsExactly(at(seats, 50));
    }

    @Test
    void theNewestOfEachNameAreListedTheOldestFirst() {
        assertThat(new CheckpointCatalog<>(2, null, List.of(at("a", 30), at("b", 15), at("a", 10))).newestOfEach(LOG))
                .containsExactly(at("b", 15), at("a", 30));
    }

    @Test
    void aCheckpointAtTheSameInstanceIsReplacedAndNothingIsDropped() {
        Entry<String> other = new Entry<>("a", 20, LOG, 0, "other state");
        Added<String> added = new CheckpointCatalog<>(2, null, List.of(at("a", 10), at("a", 20))).add(other, 99);

        assertThat(added.dropped()).isEmpty();
        assertThat(added.catalog().all(LOG)).containsExactly(at("a", 10), other);
    }

    @Test
    void aDeletionDropsAndRefusesEarlierStatesButNotThoseOfTheObjectThatFollowsIt() {
        Added<String> added = new CheckpointCatalog<>(5, null, List.of(at("a", 10), at("a", 25)))
                .add(new Entry<>("a", 30, LOG, 20, "deletion and later values"), 99);

        assertThat(added.dropped()).containsExactly(at("a", 10));
        assertThat(added.catalog().refusal(LOG, "a", 19)).contains("deleted since");
        assertThat(added.catalog().refusal(LOG, "a", 20)).isNull();
    }

    @Test
    void aCheckpointThatARestoreLeftOutIsDroppedBeforeOneThatItTookOver() {
        Entry<String> takenOver = new Entry<>("a", 10, FORMER, 0, "state");
        Entry<String> leftOut = new Entry<>("a", 20, FORMER, 0, "state");
        Added<String> added = new CheckpointCatalog<>(2, new Continuation(FORMER, 15), List.of(takenOver, leftOut))
                .add(at("a", 16), 99);

        assertThat(added.dropped()).containsExactly(leftOut);
        assertThat(added.catalog().all(LOG)).containsExactly(takenOver, at("a", 16));
    }
}
