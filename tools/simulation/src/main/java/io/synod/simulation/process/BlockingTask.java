package io.synod.simulation.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs code that blocks on top of calls that answer by a callback. A task whose callback never comes is dropped. */
public final class BlockingTask {

    /** The code of a task. */
    public interface Body {
        void run() throws InterruptedException;
    }

    private @Nullable Coroutine coroutine;
    private boolean isSuspended;

    /** Runs the code until its first wait. */
    public void start(Body body) {
        coroutine = new Coroutine(() -> {
            try {
                body.run();
            } catch (InterruptedException e) {
                throw new IllegalStateException("nothing interrupts a task", e);
            }
        });
        coroutine.resume();
    }

    /** Makes a call and returns its answer. The task continues within the callback, so no event comes between. */
    public <A> A await(Consumer<Consumer<A>> call) {
        List<A> answers = new ArrayList<>();
        call.accept(answer -> {
            answers.add(answer);
            if (isSuspended) {
                isSuspended = false;
                Objects.requireNonNull(coroutine).resume();
            }
        });
        if (answers.isEmpty()) {
            isSuspended = true;
            Coroutine.suspend();
        }
        return answers.getFirst();
    }
}
