package io.synod.learner.service;

import io.synod.cluster.HttpStreamCalls;
import io.synod.node.learner.Consumers;
import io.synod.node.learner.LearnerPart;
import io.synod.node.reading.BinaryPages;
import io.synod.node.reading.StreamChecks;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** The consumers of the log, and what clients ask about streams ({@link StreamChecks}, {@link BinaryPages}). */
@RestController
public final class StreamsController {

    private final Consumers consumers;
    private final StreamChecks checks;
    private final BinaryPages pages;

    public StreamsController(LearnerPart learner) {
        this.consumers = learner.consumers();
        this.checks = new StreamChecks(learner);
        this.pages = new BinaryPages(learner.log(), checks);
    }

    @GetMapping("/api/consumers")
    Consumers.Listing consumers() throws InterruptedException {
        return consumers.list();
    }

    @GetMapping(HttpStreamCalls.PATH)
    void level(HttpServletResponse response) throws IOException, InterruptedException {
        write(new byte[] {(byte) checks.level()}, response);
    }

    @PostMapping(HttpStreamCalls.PATH)
    void check(HttpServletRequest request, HttpServletResponse response) throws IOException, InterruptedException {
        InputStream body = request.getInputStream();
        write(checks.check(request.getParameterMap(), body), response);
    }

    @GetMapping("/peer/values")
    void page(HttpServletRequest request, HttpServletResponse response) throws IOException, InterruptedException {
        write(pages.page(request.getParameterMap()), response);
    }

    private static void write(byte[] body, HttpServletResponse response) throws IOException {
        response.setContentType(MediaType.APPLICATION_OCTET_STREAM_VALUE);
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }
}
