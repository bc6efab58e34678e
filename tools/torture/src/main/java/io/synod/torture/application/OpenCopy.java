package io.synod.torture.application;

import io.synod.Synod;
import io.synod.SynodException;
import io.synod.torture.application.Outcome.Kind;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a copy of a replicated object open. Only a copy that has stopped for good is replaced, as the manual tells
 * applications to do. Any other copy must get through each fault by itself. Thread-safe.
 */
final class OpenCopy<C> {

    /** A call of a copy. */
    interface Call<C, T> {
        T make(C copy) throws InterruptedException;
    }

    private final Synod synod;
    private final String name;
    private final Supplier<C> opening;
    private final Consumer<C> closing;
    private @Nullable C copy;

    /** @param name the object's name in the log */
    OpenCopy(Synod synod, String name, Supplier<C> opening, Consumer<C> closing) {
        this.synod = synod;
        this.name = name;
        this.opening = opening;
        this.closing = closing;
    }

    synchronized <T> T call(Call<C, T> call) throws CallFailure, InterruptedException {
        try {
            C open = copy == null ? opening.get() : copy;
            copy = open;
            return call.make(open);
        } catch (RuntimeException e) {
            throw explain(e);
        }
    }

    private CallFailure explain(RuntimeException thrown) {
        String message = String.valueOf(thrown.getMessage());
        if (message.contains("differs from the other copies")) {
            return new CallFailure(Kind.WRONG, message);
        }
        // Only the call that finds the copy stopped is told the cause. A call that was under way gets a subclass.
        if (thrown.getClass() == SynodException.class
                && synod.stoppedCopies().stream().anyMatch(line -> line.contains("'" + name + "' has stopped"))
                && message.contains("has stopped")) {
            close();
            return new CallFailure(LibraryFailures.ofStoppedCopy(thrown), message);
        }
        return LibraryFailures.of(thrown);
    }

    synchronized void close() {
        C open = copy;
        copy = null;
        if (open != null) {
            closing.accept(open);
        }
    }
}
