package io.synod.learner.service;

import io.synod.learner.log.DeliveredLog;
import io.synod.learner.log.LogWatch;
import io.synod.node.reading.ReadParameters;
import io.synod.node.reading.ReadProblems;
import io.synod.node.reading.ValuePages;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** {@code GET /api/values}: {@link ValuePages}, or a stream for a client that accepts {@value ValueStream#MEDIA_TYPE}. */
@RestController
@RequestMapping("/api")
final class ValuesController {

    private final DeliveredLog log;
    private final ValuePages pages;
    private final PageLimit limit;
    private final ValueStream streams;

    ValuesController(DeliveredLog log, LogWatch watch, PageLimit limit, ValueStream streams) {
        this.log = log;
        this.pages = new ValuePages(log, watch);
        this.limit = limit;
        this.streams = streams;
    }

    /** Answers with a page, or writes a stream and returns null. */
    @GetMapping("/values")
    ValuePages.@Nullable Page values(HttpServletRequest request, HttpServletResponse response)
            throws InterruptedException, IOException {
        String accept = request.getHeader(HttpHeaders.ACCEPT);
        if (accept == null || !accept.contains(ValueStream.MEDIA_TYPE)) {
            return pages.page(request.getParameterMap(), limit.roomOf(request));
        }
        ValueStream.Range range = ValueStream.Range.of(
                new ReadParameters(request.getParameterMap(), "from", "stream", "to", "limit", "follow", "client",
                        "log"),
                log);
        ReadProblems.requireSameLog(log, range.logId(), range.start().position());
        streams.write(range, response);
        return null;
    }
}
