package io.synod;

import java.util.stream.Stream;

/**
 * Names a value in the stack trace of a codec's or a handler's exception. It is attached as a suppressed exception,
 * because applications catch the original by its type.
 */
final class FailedValue extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private FailedValue(String message) {
        super(message, null, false, false);
    }

    static void attach(StreamEntry<?> entry, Throwable error) {
        // An application may throw one exception object again and again, which must not grow.
        if (Stream.of(error.getSuppressed()).noneMatch(FailedValue.class::isInstance)) {
            error.addSuppressed(new FailedValue(entry.whereabouts()));
        }
    }
}
