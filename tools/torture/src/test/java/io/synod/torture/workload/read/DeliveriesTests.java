package io.synod.torture.workload.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.model.Place;
import io.synod.torture.application.Mark;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeliveriesTests {

    private static final String COMMAND = "sx6XXAjkYgGHdG9ydHVyZa4kTEVCelZzAAAAAAAAAAECIw4D";
    private static final String OTHER_COMMAND = COMMAND.replace("AAE", "AAI");

    private final List<String> violations = new ArrayList<>();
    private final Deliveries deliveries = new Deliveries(violations::add);
    private final Deliveries.Sequence first = deliveries.new Sequence("learner-0", 1);
    private final Deliveries.Sequence second = deliveries.new Sequence("learner-1", 1);

    private static Mark at(long instance, int index) {
        return new Mark("log", new Place(instance, index));
    }

    @Test
    void learnersMayAgreeOnAppendsAndCommandsFromAnyInstanceOn() {
        first.delivered(at(1, 0), "1/0", 1, OTHER_COMMAND);
        for (Deliveries.Sequence learner : List.of(first, deliveries.new Sequence("learner-2", 2))) {
            learner.delivered(at(3, 0), "1/0", 2, "a");
            learner.delivered(at(3, 1), "1/0", 2, "b");
            learner.delivered(at(3, 2), "2/0", 1, COMMAND);
            learner.delivered(at(4, 0), "1/0", 5, "c");
        }
        assertThat(violations).isEmpty();
    }

    @Test
    void theIndexesOfAnInstanceHaveNoGap() {
        first.delivered(at(1, 0), "1/0", 1, "a");
        first.delivered(at(1, 2), "1/0", 2, "b");
        second.delivered(at(2, 1), "1/0", 1, "a");
        assertThat(violations).hasSize(2).allMatch(violation -> violation.startsWith("S7"));
    }

    @Test
    void theNumbersOfASessionRise() {
        first.delivered(at(1, 0), "1/0", 2, "a");
        first.delivered(at(1, 1), "1/0", 1, "b");
        first.delivered(at(2, 0), "1/0", 1, "c");
        assertThat(violations).hasSize(2).allMatch(violation -> violation.startsWith("S8"));
    }

    @Test
    void aCommandIsDeliveredOnceInALog() {
        first.delivered(at(1, 0), "1/0", 1, COMMAND);
        second.delivered(new Mark("another log", new Place(2, 0)), "1/0", 1, COMMAND);
        assertThat(violations).isEmpty();
        first.delivered(at(2, 0), "2/0", 1, COMMAND);
        assertThat(violations).singleElement().asString().contains("which was delivered at 1:0");
    }

    @Test
    void aLearnerWithAnotherCommandIsSeen() {
        first.delivered(at(1, 0), "1/0", 1, COMMAND);
        second.delivered(at(1, 0), "1/0", 1, OTHER_COMMAND);
        assertThat(violations).singleElement().asString().startsWith("S7: learner-1 delivers");
    }

    @Test
    void aLearnerThatLeavesACommandOutIsSeen() {
        first.delivered(at(1, 0), "1/0", 1, COMMAND);
        second.delivered(at(2, 0), "1/0", 2, "a");
        assertThat(violations).containsExactly("S7: learner-1 leaves out the value of an object at 1:0");
    }
}
