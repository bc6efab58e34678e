package io.synod.cli.log;

import io.synod.read.HeaderFilter;
import io.synod.read.ReadEnd;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

/** Which of the values that a learner gives a command takes. */
public record ValueFilter(ReadEnd end, HeaderFilter headers) {

    public static final ValueFilter NONE = new ValueFilter(ReadEnd.NONE, HeaderFilter.NONE);

    /** What a command says if a page has {@code otherTimes}. */
    public static final String OTHER_TIMES = "has imported values. A read by time goes by the time of their import,"
            + " and not by their original time";

    /**
     * Returns the path of a page whose fields say what a read lacks. It names the streams, since a limited token may
     * not read the whole log.
     */
    public static String firstValueAt(String from, List<String> streams) {
        return "/api/values?limit=1&from=" + URLEncoder.encode(from, StandardCharsets.UTF_8) + (streams.isEmpty() ? ""
                : "&stream=" + URLEncoder.encode(String.join("\n", streams), StandardCharsets.UTF_8));
    }

    /** Returns the end as the start of a read by time. */
    public String endTime() {
        return Instant.ofEpochMilli(end.millis()).toString();
    }
}
