package io.synod.cli.remote;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.synod.protocol.NodeType;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A service on this host that is ready, and says of itself what the test sets. */
public final class StubMember implements AutoCloseable {

    private final HttpServer server;
    private final ObjectNode view = JsonNodeFactory.instance.objectNode();
    private final int id;

    /** Makes a replica of the cluster {@code orders} that follows the log, and knows no members yet. */
    public StubMember(int id) throws IOException {
        this(id, HttpServer.create());
    }

    /** @param server not bound yet; an {@code HttpsServer} makes a member with TLS */
    public StubMember(int id, HttpServer server) throws IOException {
        this.id = id;
        this.server = server;
        server.bind(new InetSocketAddress("127.0.0.1", 0), 0);
        at("/node").put("name", "replica-" + id);
        at("/cluster").put("name", "orders").put("replicas", true);
        at("/roles/acceptor").put("status", "VOTING");
        at("/roles/learner").put("state", "CURRENT").put("delivered", 5_000);
        server.createContext("/", exchange -> {
            byte[] body = view.toString().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    /** Returns the object at a JSON pointer of the view, to be changed. */
    public ObjectNode at(String pointer) {
        return view.withObject(pointer);
    }

    /** Sets the membership that this one knows, whose addresses the log does not name. */
    public StubMember knows(int number, StubMember... members) {
        ObjectNode known = at("/cluster").putObject("members").put("number", number);
        for (StubMember member : members) {
            known.withArrayProperty("acceptors").add(member.id);
            known.withObjectProperty("addresses").put("replica-" + member.id, member.udp());
        }
        at("/cluster/quorums").put("acceptors", members.length).put("phase1", members.length / 2 + 1).put("phase2",
                members.length / 2 + 1);
        return this;
    }

    /** Lets a handler answer the requests to one path. */
    public void serve(String path, HttpHandler handler) {
        server.createContext(path, handler);
    }

    public String http() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    /** The address from which {@link #http} follows. Nothing is sent there. */
    public String udp() {
        return "127.0.0.1:" + (server.getAddress().getPort() - NodeType.HTTP_ABOVE_UDP);
    }

    /** Answers no more. */
    public void stop() {
        server.stop(0);
    }

    @Override
    public void close() {
        stop();
    }
}
