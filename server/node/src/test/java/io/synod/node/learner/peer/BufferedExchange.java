package io.synod.node.learner.peer;

import com.sun.net.httpserver.HttpExchange;
import io.synod.node.learner.LearnerPart;
import io.synod.node.problem.ProblemException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts a request that the JDK's HTTP server took to a {@link PeerServer}, and keeps the answer in memory. */
public final class BufferedExchange implements PeerExchange {

    private final HttpExchange http;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();

    private BufferedExchange(HttpExchange http) {
        this.http = http;
    }

    /**
     * Sets the headers of the answer, and returns its body without sending anything.
     *
     * @throws ProblemException if the server refuses the request
     */
    static byte[] ask(PeerServer server, Supplier<HeldLog> held, HttpExchange http) throws IOException {
        BufferedExchange exchange = new BufferedExchange(http);
        switch (http.getRequestURI().getPath()) {
            case "/peer/holding" -> server.holding(held.get(), exchange);
            case "/peer/log" -> server.log(exchange.number("from"), exchange);
            case "/peer/tail" -> server.tail(exchange.parameter("name"), exchange.number("after"), exchange);
            case "/peer/records" ->
                    server.records(exchange.number("first"), exchange.number("last"), exchange.number("bytes"),
                            exchange);
            case "/peer/origins" -> server.origins(exchange.number("first"), exchange.number("last"), exchange);
            case "/peer/checkpoints" -> server.checkpoints(exchange);
            case "/peer/snapshots" -> server.snapshots(exchange);
            case "/peer/checkpoint" ->
                    server.checkpoint(exchange.number("instance"), exchange.parameter("name"), exchange);
            default -> server.snapshot(exchange.number("instance"), (int) exchange.number("offset"), exchange);
        }
        return exchange.body.toByteArray();
    }

    /** Answers as a server alone does, and also the calls that need the whole learner. */
    public static byte[] ask(LearnerPart learner, HttpExchange http) throws IOException {
        PeerServer server = learner.calls().peerServer();
        BufferedExchange exchange = new BufferedExchange(http);
        switch (http.getRequestURI().getPath()) {
            case "/peer/stored" -> server.stored(learner.held().holding(), exchange);
            case "/peer/erasures" -> server.erasures(learner.erasureRecord(), exchange.number("after"),
                    exchange.number("through"), exchange);
            default -> {
                return ask(server, learner.holdings()::answer, http);
            }
        }
        return exchange.body.toByteArray();
    }

    private long number(String name) {
        return Long.parseLong(parameter(name));
    }

    private String parameter(String name) {
        return Stream.of(http.getRequestURI().getRawQuery().split("&")).filter(pair -> pair.startsWith(name + "="))
                .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8)).findFirst()
                .orElseThrow();
    }

    @Override
    public String target() {
        return http.getRequestURI().toString();
    }

    @Override
    public @Nullable String requestHeader(String name) {
        return http.getRequestHeaders().getFirst(name);
    }

    @Override
    public void setHeader(String name, String value) {
        http.getResponseHeaders().set(name, value);
    }

    @Override
    public @Nullable String header(String name) {
        return http.getResponseHeaders().getFirst(name);
    }

    @Override
    public OutputStream body() {
        return body;
    }
}
