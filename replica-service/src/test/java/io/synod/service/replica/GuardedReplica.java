package io.synod.service.replica;

import static org.awaitility.Awaitility.await;

import io.synod.cluster.key.HttpToken;
import io.synod.embedded.internal.http.HttpPort;
import io.synod.node.ServerNode;
import io.synod.node.api.Api;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.protocol.NodeType;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;

/** One replica with a file of tokens, behind both the server of a service and the server of an embedded member. */
final class GuardedReplica implements AutoCloseable {

    /** The name of an operator's token without limits. */
    static final String OPS = "ops";

    /** A body has one character for each byte, in both directions. */
    record Answer(int status, String body) {

        JsonNode json() {
            return ApiSchemas.JSON.readTree(body);
        }
    }

    /** Gathers the frames of a WebSocket, and its close code. */
    static final class Frames implements WebSocket.Listener {

        final BlockingQueue<String> received = new LinkedBlockingQueue<>();
        final CompletableFuture<Integer> closed = new CompletableFuture<>();
        private final StringBuilder frame = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean isLast) {
            frame.append(part);
            if (isLast) {
                received.add(frame.toString());
                frame.setLength(0);
            }
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer part, boolean isLast) {
            return onText(socket, StandardCharsets.ISO_8859_1.decode(part), isLast);
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            closed.complete(code);
            return null;
        }
    }

    final int servicePort;
    final int memberPort;
    final ConfigurableApplicationContext service;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<String, String> entries = new LinkedHashMap<>();
    private final Path file;
    private final HttpPort member;

    /** @param tokens each as its name, its role and its rights, with spaces between them */
    GuardedReplica(Path directory, String... tokens) throws IOException {
        file = directory.resolve("tokens");
        put(OPS + " operator");
        for (String token : tokens) {
            put(token);
        }
        int udpPort = BothServersTests.freeMemberPort();
        memberPort = udpPort + NodeType.HTTP_ABOVE_UDP;
        service = SpringApplication.run(ReplicaApplication.class, "--paxos.cluster.replicas=127.0.0.1:" + udpPort,
                "--server.port=0", "--paxos.acceptor.storage=memory", "--paxos.security.tokens-file=" + file,
                "--paxos.learner.data-directory=" + directory.resolve("learner"),
                "--management.metrics.enable.paxos.consumer=false",
                "--paxos.security.http-token-file=" + Files.writeString(directory.resolve("own"), secretOf(OPS)));
        servicePort = service.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
        ServerNode node = service.getBean(ServerNode.class);
        member = new HttpPort(node.core().description(), null, ServerSocket::new);
        member.serve(node, service.getBean(Subscribers.class), () -> Api.TABLE);
        await().atMost(Duration.ofSeconds(30))
                .until(() -> send(servicePort, OPS, "POST /api/values", "secret").status() == 201);
    }

    static String secretOf(String name) {
        return name + "-".repeat(HttpToken.CHARS_MIN);
    }

    List<Integer> ports() {
        return List.of(servicePort, memberPort);
    }

    /** Adds a token, or changes the one of the same name. */
    void put(String token) throws IOException {
        String[] words = (token + " ").split(" ", 3);
        entries.put(words[0], words[0] + ":" + words[1] + ":"
                + HexFormat.of().formatHex(HttpToken.hashOf(secretOf(words[0]))) + " " + words[2]);
        save();
    }

    void withdraw(String name) throws IOException {
        entries.remove(name);
        save();
    }

    private void save() throws IOException {
        Files.move(Files.write(file.resolveSibling("next"), entries.values()), file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns when the head of the answer has come. */
    CompletableFuture<HttpResponse<InputStream>> begin(int port, String token, String call, String body,
            String... headers) {
        String[] words = call.split(" ", 2);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + words[1]))
                .header("Authorization", "Bearer " + secretOf(token))
                .method(words[0], HttpRequest.BodyPublishers.ofString(body, StandardCharsets.ISO_8859_1));
        return http.sendAsync((headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofInputStream());
    }

    Answer send(int port, String token, String call, String body, String... headers) throws IOException {
        return finish(begin(port, token, call, body, headers).join());
    }

    static Answer finish(HttpResponse<InputStream> begun) throws IOException {
        try (InputStream in = begun.body()) {
            return new Answer(begun.statusCode(), new String(in.readAllBytes(), StandardCharsets.ISO_8859_1));
        }
    }

    /** @param token null to send none */
    WebSocket open(int port, @Nullable String token, String target, WebSocket.Listener listener) {
        WebSocket.Builder builder = http.newWebSocketBuilder();
        return (token == null ? builder : builder.header("Authorization", "Bearer " + secretOf(token)))
                .buildAsync(URI.create("ws://127.0.0.1:" + port + target), listener).join();
    }

    @Override
    public void close() {
        http.shutdownNow();
        member.close();
        service.close();
    }
}
