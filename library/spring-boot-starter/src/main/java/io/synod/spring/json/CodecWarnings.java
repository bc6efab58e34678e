package io.synod.spring.json;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.core.log.LogAccessor;

/** Logs each warning once. Names come from the log, so the number of warnings is bounded. Thread-safe. */
final class CodecWarnings {

    private static final LogAccessor logger = new LogAccessor("io.synod.spring.JacksonCodec");
    private static final int SHOWN_CHARS_MAX = 80;
    private static final int TOLD_MAX = 100;

    private final Set<String> told = ConcurrentHashMap.newKeySet();

    void tell(String text) {
        if (told.size() < TOLD_MAX && told.add(text)) {
            logger.warn(text);
        }
    }

    /** Quotes a name from the log, so that it is short and stays on its line. */
    static String shown(String name) {
        String start = name.length() > SHOWN_CHARS_MAX ? name.substring(0, SHOWN_CHARS_MAX) + "..." : name;
        return "'" + start.replaceAll("\\p{C}", "?") + "'";
    }
}
