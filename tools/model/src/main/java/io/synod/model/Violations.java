package io.synod.model;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Collects the first violations. A violation in a part that several logs share is listed once. */
final class Violations {

    private static final int LISTED_MAX = 100;

    private final Set<Violation> found = new LinkedHashSet<>();

    void add(Promise promise, String format, Object... arguments) {
        add(new Violation(promise, String.format(Locale.ROOT, format, arguments)));
    }

    void add(Violation violation) {
        if (found.size() < LISTED_MAX) {
            found.add(violation);
        }
    }

    List<Violation> list() {
        return List.copyOf(found);
    }
}
