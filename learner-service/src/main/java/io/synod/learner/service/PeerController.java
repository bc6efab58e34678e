package io.synod.learner.service;

import io.synod.learner.peer.PeerExchange;
import io.synod.learner.peer.PeerServer;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** {@code /peer}: carries the requests of learners that catch up to the node's {@link PeerServer}. */
@RestController
@RequestMapping("/peer")
final class PeerController {

    private record Exchange(HttpServletRequest request, HttpServletResponse response) implements PeerExchange {

        @Override
        public String target() {
            String query = request.getQueryString();
            return query == null ? request.getRequestURI() : request.getRequestURI() + "?" + query;
        }

        @Override
        public @Nullable String requestHeader(String name) {
            return request.getHeader(name);
        }

        @Override
        public void setHeader(String name, String value) {
            response.setHeader(name, value);
        }

        @Override
        public @Nullable String header(String name) {
            return response.getHeader(name);
        }

        @Override
        public OutputStream body() throws IOException {
            return response.getOutputStream();
        }
    }

    private final PeerServer server;

    PeerController(PeerServer server) {
        this.server = server;
    }

    @GetMapping("/log")
    void log(@RequestParam long from, HttpServletRequest request, HttpServletResponse response) throws IOException {
        server.log(from, new Exchange(request, response));
    }

    @GetMapping("/snapshot")
    void snapshot(@RequestParam(defaultValue = "0") long instance, @RequestParam(defaultValue = "0") int offset,
            HttpServletRequest request, HttpServletResponse response) throws IOException {
        server.snapshot(instance, offset, new Exchange(request, response));
    }

    @GetMapping("/snapshots")
    void snapshots(HttpServletRequest request, HttpServletResponse response) throws IOException {
        server.snapshots(new Exchange(request, response));
    }

    @GetMapping("/checkpoints")
    void checkpoints(HttpServletRequest request, HttpServletResponse response) throws IOException {
        server.checkpoints(new Exchange(request, response));
    }

    @GetMapping("/checkpoint")
    void checkpoint(@RequestParam long instance, @RequestParam(defaultValue = "") String name,
            HttpServletRequest request, HttpServletResponse response) throws IOException {
        server.checkpoint(instance, name, new Exchange(request, response));
    }
}
