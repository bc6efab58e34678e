package io.synod.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LockHistoryTests {

    private final Findings findings = new Findings();
    private final LockHistory history = new LockHistory(findings);

    @Test
    void holdersMayFollowEachOtherAndHearLateOfALeaseThatIsOver() {
        AtomicBoolean held = new AtomicBoolean(true);
        history.acquired(1, 0, held::get);
        held.set(false);
        history.acquired(3, 1, () -> true);
        history.acquired(2, 1, () -> false);

        assertThat(findings.lines()).isEmpty();
        assertThat(history.highest()).isEqualTo(3);
        assertThat(history.holders()).isEqualTo(3);
    }

    @Test
    void aNumberMustNotComeTwiceOrFall() {
        history.acquired(5, 0, () -> false);
        history.acquired(5, 0, () -> false);
        history.acquired(4, 5, () -> false);

        assertThat(findings.lines()).containsExactly("SAFETY: fencing number 5 is given twice",
                "SAFETY: fencing number 4 is given after 5");
    }

    @Test
    void anEarlierHolderMustHaveLetGoWhoeverIsToldFirst() {
        history.acquired(1, 0, () -> true);
        history.acquired(3, 0, () -> false);
        history.acquired(2, 0, () -> true);

        assertThat(findings.lines()).containsExactly(
                "SAFETY: the lock is still held under fencing number 1 after 3 was given",
                "SAFETY: the lock is still held under fencing number 2 after 3 was given");
    }
}
