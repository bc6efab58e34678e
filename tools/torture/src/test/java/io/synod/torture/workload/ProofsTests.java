package io.synod.torture.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.model.Place;
import io.synod.model.Selection;
import io.synod.model.Write;
import io.synod.torture.application.Application;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Outcome;
import io.synod.torture.workload.user.Beat;
import io.synod.torture.workload.user.Cursor;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.Writes;
import io.synod.torture.workload.write.WriteWorkload;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A workload works only if it has done each of its tasks. */
class ProofsTests {

    private static final Mark START = new Mark(Scene.LOG, Place.FIRST);

    private final User user = new Scene().user;

    @Test
    void aConsumerHasWorkedWhenAReaderFindsOneOfItsNewResults() throws IOException, InterruptedException {
        Application givesJobs = (Application) Proxy.newProxyInstance(Application.class.getClassLoader(),
                new Class<?>[] {Application.class}, (_, _, _) -> new Application.Input("job", 1));
        ConsumerWorkload workload = new ConsumerWorkload(user, () -> givesJobs, new AtomicInteger(), new ArrayList<>());
        Cursor reader = new Cursor(user, "reader", Selection.ALL, START);
        assertThat(workload.step()).isTrue();
        user.proofs.forget();
        assertThat(workload.step()).isTrue();
        reader.returned(START, "user#1");
        assertThat(user.proofs.missing()).hasSize(1);
        reader.returned(new Mark(Scene.LOG, new Place(2, 0)), "user#2");
        assertThat(user.proofs.missing()).isEmpty();
    }

    @Test
    void aWriterNeedsAnAcknowledgementInEachStyleWithAndWithoutAKey() throws InterruptedException {
        user.context.readUpTo(START);
        WriteWorkload workload = new WriteWorkload(user, new ConflictsUnderAKey());
        for (long number = 0; number < 96; number++) {
            var _ = workload.write(Beat.of(number));
        }
        assertThat(user.proofs.missing()).containsExactly("contest with a key");
    }

    private static final class ConflictsUnderAKey implements WriteWorkload.Way {

        @Override
        public List<Write> draw(Writes writes, Beat beat, @Nullable Mark read) {
            return List.of(writes.append(beat, read));
        }

        @Override
        public List<Outcome> send(List<Write> writes, String log, Beat beat, int attempt) {
            Write write = writes.getFirst();
            return List.of(write.key() != null && !write.conditions().isEmpty()
                    ? Outcome.failed(Outcome.Kind.CONFLICT, "changed")
                    : Outcome.acknowledged(null, Place.FIRST));
        }
    }
}
