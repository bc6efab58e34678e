package io.synod.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ProgressTests {

    private final StringWriter out = new StringWriter();
    private final AtomicLong nanos = new AtomicLong();

    @Test
    void aFileGetsTheStateOnceInTenSeconds() {
        Progress progress = new Progress(new PrintWriter(out), false, nanos::get);

        for (int second = 0; second < 30; second++) {
            nanos.set(TimeUnit.SECONDS.toNanos(second));
            progress.state("at " + second);
        }

        assertThat(out.toString().lines()).containsExactly("at 10", "at 20");
    }

    @Test
    void aTerminalShowsAStepThatBlocksAndIsClearedAfterIt() {
        Progress progress = new Progress(new PrintWriter(out), true, nanos::get);

        try (var _ = progress.during("copying", new AtomicLong(3_000_000), 8_000_000)) {
            while (out.toString().isEmpty()) {
                Pause.millis(10);
            }
        }

        assertThat(out.toString()).endsWith("copying: 3 of 8 MB\u001b[?7h\r\u001b[K");
    }

    @Test
    void aTerminalWrapsALineThatStaysButNoState() {
        Progress progress = new Progress(new PrintWriter(out), true, nanos::get);

        progress.state("state");
        progress.line("line");

        assertThat(out.toString()).containsSubsequence("\u001b[?7l", "state", "\u001b[?7h", "line");
    }
}
