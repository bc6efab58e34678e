package io.synod.model;

import java.util.Locale;

/** A broken promise, with the calls that show it. */
public record Violation(Promise promise, String evidence) {

    @Override
    public String toString() {
        return promise.name().toLowerCase(Locale.ROOT).replace('_', ' ') + ": " + evidence;
    }
}
