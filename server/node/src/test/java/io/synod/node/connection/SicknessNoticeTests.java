package io.synod.node.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.response.Sickness;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SicknessNoticeTests {

    private final SicknessNotice notice = new SicknessNotice();

    private List<Integer> tellingHeartbeats(String cause) {
        return IntStream.range(0, 100).filter(_ -> !notice.next(new Sickness(cause, "ails")).isEmpty()).boxed()
                .toList();
    }

    @Test
    void anApplicationThatComesToAMemberThatPausesStaysForAMinuteButHearsOfALaterSicknessAtOnce() {
        assertThat(tellingHeartbeats("pauses")).containsExactly(60);
        assertThat(notice.next(null)).isEmpty();
        assertThat(tellingHeartbeats("pauses")).containsExactly(0);
    }

    @Test
    void aLagIsToldAtOnceAndALoopThatIsStuckAlways() {
        assertThat(tellingHeartbeats("lag")).containsExactly(0);
        assertThat(tellingHeartbeats("stuck")).hasSize(100);
    }
}
