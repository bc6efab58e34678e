package io.synod.spring.container;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.log.LogAccessor;

/** What may be wrong with a listener's tables, by topic. Each warning is logged when it appears. Thread-safe. */
public final class Warnings {

    private static final LogAccessor logger = new LogAccessor(ListenerContainer.class);

    /** The names of types come from the log, so their number must be bounded. */
    private static final int PASSED_TYPES_MAX = 20;

    private final String consumer;
    private final Map<String, String> byTopic = new ConcurrentSkipListMap<>();
    private final Map<String, Long> passed = new ConcurrentSkipListMap<>();
    private volatile Supplier<List<String>> ofCodec = List::of;

    public Warnings(String consumer) {
        this.consumer = consumer;
    }

    /** The text continues the sentence "The listener ...". Null takes the topic's warning back. */
    public void set(String topic, @Nullable String text) {
        if (text == null) {
            byTopic.remove(topic);
            return;
        }
        String line = "the listener '" + consumer + "' " + text;
        if (byTopic.put(topic, line) == null) {
            logger.warn(line);
        }
    }

    /** Adds the warnings of the listener's codec, which logs them itself. */
    public void include(Supplier<List<String>> warningsOfCodec) {
        ofCodec = warningsOfCodec;
    }

    public void countPassed(String type) {
        passed.merge(passed.size() < PASSED_TYPES_MAX || passed.containsKey(type) ? type : "others", 1L, Long::sum);
    }

    /** Returns how many values of each type this process has passed, because the listener's class has another name. */
    public Map<String, Long> passed() {
        return new TreeMap<>(passed);
    }

    public List<String> all() {
        return Stream.concat(byTopic.values().stream(), ofCodec.get().stream()).toList();
    }
}
