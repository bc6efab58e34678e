package io.synod.benchmarks.interfaces;

import java.util.Locale;

/** A way in which an application uses the log. */
enum Interface {
    JAVA("Java by URL"),
    HTTP("HTTP"),
    TYPESCRIPT("TypeScript"),
    PYTHON("Python"),
    CLI("command line"),
    EMBEDDED("Java, embedded");

    final String title;

    Interface(String title) {
        this.title = title;
    }

    boolean has(Job job) {
        return switch (job) {
            case COMMAND, LOAD -> this != CLI;
            case CONSUMERS -> this == HTTP || this == CLI;
            case APPEND, KEYED, READ, FOLLOW, CONSUME, STREAMS -> true;
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
