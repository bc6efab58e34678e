package io.synod.node.learner.log;

import io.synod.learner.output.Delivered;
import io.synod.protocol.Bytes;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Optional;

/**
 * Gives the values of one stream without their batches. An <i>excerpt</i> is an instance that is reduced to the values
 * of one stream, and whose batch has only the timestamp. Excerpts are not masked (rule E2). Thread-safe.
 */
@FunctionalInterface
public interface Excerpts {

    /** Has no excerpts, so readers take whole instances. */
    Excerpts NONE = (stream, instance, valuesWanted, isBackwards) -> Page.NONE;

    /**
     * All that a stream has from one instance through another.
     *
     * @param instances the instances with a value of the stream. Each has its excerpt, unless a value is too large
     */
    record Page(long first, long last, NavigableMap<Long, Optional<Delivered>> instances) {

        /** Covers no instance. */
        public static final Page NONE = new Page(1, 0, Collections.emptyNavigableMap());

        /** Returns whether this page knows what an instance has. */
        public boolean covers(long instance) {
            return instance >= first && instance <= last;
        }
    }

    /** Returns the page that begins at an instance, or backwards ends there; {@link Page#NONE} if there is none. */
    Page page(Bytes stream, long instance, int valuesWanted, boolean isBackwards);
}
