package io.synod.submission.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.submission.concurrent.HedgedCalls.Answered;
import io.synod.submission.concurrent.HedgedCalls.Failed;
import io.synod.submission.concurrent.HedgedCalls.Late;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The name of a node says how it behaves. */
@Timeout(20)
class HedgedCallsTests {

    private final IOException down = new IOException("down");
    private static final Answered<String, String> WELL = new Answered<>("well", "WELL");

    private final HedgedCalls calls = new HedgedCalls();
    private final CountDownLatch woken = new CountDownLatch(1);
    private final List<String> called = new CopyOnWriteArrayList<>();

    @AfterEach
    void wake() {
        woken.countDown();
    }

    private String at(String node) throws IOException, InterruptedException {
        called.add(node);
        return switch (node) {
            case "down" -> throw down;
            case "broken" -> throw new IllegalStateException("broken");
            case "hung" -> {
                woken.await();
                yield "HUNG";
            }
            case "waking" -> {
                woken.countDown();
                throw down;
            }
            default -> "WELL";
        };
    }

    @Test
    void aNodeThatHangsIsOvertakenAndItsLateAnswerIsHandedBack() throws InterruptedException {
        BlockingQueue<String> unused = new LinkedBlockingQueue<>();
        assertThat(calls.first(List.of("hung", "well"), this::at, unused::add)).containsExactly(WELL);
        woken.countDown();
        assertThat(unused.take()).isEqualTo("HUNG");
    }

    @Test
    void aNodeThatHangsIsCalledLastFromThenOn() throws InterruptedException {
        for (int i = 0; i < 2; i++) {
            called.clear();
            assertThat(calls.first(List.of("hung", "well"), this::at)).containsExactly(WELL);
        }
        assertThat(called).startsWith("well");
    }

    @Test
    void aSlowNodeIsWaitedForIfTheOthersFail() throws InterruptedException {
        assertThat(calls.first(List.of("hung", "waking"), this::at)).endsWith(new Answered<>("hung", "HUNG"));
    }

    @Test
    void failuresAreReportedAndUncheckedOnesAreThrown() throws InterruptedException {
        assertThat(calls.first(List.of("down", "waking"), this::at))
                .containsExactlyInAnyOrder(new Failed<>("down", down), new Failed<>("waking", down));
        assertThatThrownBy(() -> calls.first(List.of("down", "broken"), this::at)).hasMessage("broken");
    }

    @Test
    void aCallToAllLeavesOutANodeThatHangsUnlessTheCallerWaitsForAll() throws InterruptedException {
        List<String> nodes = List.of("hung", "well");
        for (int i = 0; i < 2; i++) {
            assertThat(calls.all(nodes, this::at, 300_000_000)).containsExactly(WELL, new Late<>("hung"));
        }
        assertThat(called).containsOnlyOnce("hung");
        assertThat(calls.all(List.of("hung", "well", "waking"), this::at, Long.MAX_VALUE))
                .containsExactlyInAnyOrder(new Answered<>("hung", "HUNG"), WELL, new Failed<>("waking", down));
    }
}
