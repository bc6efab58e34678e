package io.synod.node.policy.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.policy.repair.RepairSchedule.Attempt;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepairScheduleTests {

    private static final long MILLI = 1_000_000;

    private final RepairSchedule schedule = new RepairSchedule();

    private List<String> begun(Subject subject, long millis, String... sources) {
        return schedule.step(subject, List.of(sources), millis * MILLI).stream().map(Attempt::source).toList();
    }

    private void end(String source, boolean hasHelped, long millis) {
        schedule.onEnded(new Attempt(Subject.INSTANCES, source), hasHelped, millis * MILLI);
    }

    @Test
    void aSourceThatFailsGivesWayToOneThatHelps() {
        assertThat(begun(Subject.INSTANCES, 0, "a", "b")).containsExactly("a");
        assertThat(begun(Subject.INSTANCES, 1, "a", "b")).isEmpty();
        end("a", false, 2);
        assertThat(begun(Subject.INSTANCES, 2, "a", "b")).containsExactly("b");
        end("b", true, 9_000);
        assertThat(begun(Subject.INSTANCES, 9_000, "a", "b")).containsExactly("b");
    }

    @Test
    void aPeerThatHangsDelaysNeitherOtherPeersNorOtherSubjects() {
        assertThat(begun(Subject.HOLDINGS, 0, "a")).containsExactly("a");
        assertThat(begun(Subject.HOLDINGS, 9_000, "a", "b")).containsExactly("b");
        assertThat(begun(Subject.INSTANCES, 9_000, "a")).containsExactly("a");
    }

    @Test
    void pausesDoubleUpToABoundAndEndWithNews() {
        List<Long> times = new ArrayList<>();
        for (long millis = 0; millis < 17_000; millis += 100) {
            if (!begun(Subject.INSTANCES, millis, "a").isEmpty()) {
                times.add(millis);
                end("a", false, millis);
            }
        }
        assertThat(times).containsExactly(0L, 100L, 300L, 700L, 1_500L, 3_100L, 6_300L, 11_300L, 16_300L);

        schedule.hurry(Subject.INSTANCES);
        assertThat(begun(Subject.INSTANCES, 17_000, "a")).containsExactly("a");
        schedule.hurry(Subject.INSTANCES);
        end("a", false, 17_000);
        assertThat(begun(Subject.INSTANCES, 17_000, "a")).as("news during an attempt").containsExactly("a");
    }
}
