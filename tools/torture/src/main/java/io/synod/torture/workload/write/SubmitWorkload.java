package io.synod.torture.workload.write;

import io.synod.model.Write;
import io.synod.torture.application.Mark;
import io.synod.torture.workload.user.Beat;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.Workload;
import io.synod.torture.workload.user.Writes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes by {@code synod submit}. The start of a process is dear, so one process takes lines until a line is not
 * delivered, or for half a minute. Before the next such process, another process makes one conditional append.
 */
public final class SubmitWorkload implements Workload {

    private static final int STEPS_A_PROCESS = 40;
    private static final int LINES_A_STEP = 3;
    private static final Duration OUTCOMES_MAX = Duration.ofSeconds(3);

    private final User user;
    private final Writes writes;
    private @Nullable SubmitProcess process;
    private List<String> streams = List.of();
    private int processes;
    private int steps;

    public SubmitWorkload(User user) {
        this.user = user;
        this.writes = new Writes(user.name);
    }

    @Override
    public boolean step() throws IOException, InterruptedException {
        SubmitProcess running = process;
        if (running != null && (!running.isAlive() || steps >= STEPS_A_PROCESS)) {
            finish(running);
            appendOnCondition();
            return false;
        }
        if (running == null) {
            streams = ++processes % 2 == 0 ? List.of() : List.of("topic-2");
            steps = 0;
            running = start(streams, List.of());
        }
        steps++;
        for (int line = 0; line < LINES_A_STEP; line++) {
            Write write = writes.value(streams);
            running.feed(write.inSession(user.name + "/" + processes, Writes.numberOf(write)));
        }
        return running.awaitAcknowledged(OUTCOMES_MAX);
    }

    /** The process starts slowly, so it wins a seat only if no other writer takes that seat meanwhile. */
    private void appendOnCondition() throws IOException, InterruptedException {
        Mark read = user.context.frontier();
        if (read == null) {
            return;
        }
        List<String> seat = List.of(Beat.present().seat(0));
        Write.Value first = writes.value(seat).values().getFirst();
        SubmitProcess atomic = start(seat, List.of("--if-unchanged", seat.getFirst() + "=" + read.place()));
        atomic.feed(Write.of(first, new Write.Value(first.id() + ".1", seat, null)).ifUnchanged(seat.getFirst(),
                read.place()));
        finish(atomic);
    }

    private SubmitProcess start(List<String> valueStreams, List<String> options) throws IOException {
        List<String> all = new ArrayList<>(options);
        valueStreams.forEach(stream -> all.addAll(List.of("--stream", stream)));
        SubmitProcess started = new SubmitProcess(user, all);
        process = started;
        return started;
    }

    private void finish(SubmitProcess running) throws IOException, InterruptedException {
        try {
            running.finish();
        } finally {
            running.kill();
            process = null;
        }
    }

    @Override
    public long pauseMillis() {
        return 700;
    }

    @Override
    public void close() {
        try {
            if (process != null) {
                finish(process);
            }
        } catch (IOException e) {
            user.context.referee.crash("the messages of synod submit cannot be read: " + e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
