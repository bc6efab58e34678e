package io.synod.simulation.call;

import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.simulation.check.LogMirror;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.Host;
import io.synod.submission.LearnerAnswer;
import io.synod.submission.StreamCalls;
import io.synod.submission.SubmissionEffect;
import java.io.IOException;
import java.util.function.Consumer;

/** Answers what clients ask learners about streams. */
public final class LearnerDesk {

    private final EventQueue events;
    private final LogMirror log;

    public LearnerDesk(EventQueue events, LogMirror log) {
        this.events = events;
        this.log = log;
    }

    StreamCalls named(int learner) {
        return new StreamCalls() {
            @Override
            public int streamLevel() {
                return log.hasStreams() ? Levels.LINKS : Levels.OLDEST;
            }

            @Override
            public AppendFindings check(LogId named, AtomicAppend append) throws IOException {
                throw new IOException("learner " + learner + " does not answer");
            }
        };
    }

    void ask(Host from, SubmissionEffect.Ask question, Consumer<LearnerAnswer> then) {
        long life = from.starts();
        events.after(1, () -> {
            if (from.isUp() && from.starts() == life) {
                then.accept(StreamCalls.ask(question));
            }
        });
    }
}
