package io.synod.torture.application;

import io.synod.Synod;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets another process call an {@link Application} through a Unix socket. Each connection carries one call in JSON,
 * such as {@code {"call":"update","arguments":["a"]}}, and then the answer. The answer has either a {@code result}, or
 * the kind of a {@code failure} and a {@code message}. Each side shuts its output down when it has written.
 */
public final class ApplicationServer {

    static final JsonMapper JSON = JsonMapper.shared();
    private static final Map<String, Method> CALLS = Arrays.stream(Application.class.getMethods())
            .collect(Collectors.toUnmodifiableMap(Method::getName, Function.identity()));

    private ApplicationServer() {}

    /**
     * Runs the application on a connection to the cluster, until the calling thread is interrupted.
     *
     * @param socket the file of the socket; a file that an earlier process has left is replaced
     * @throws IOException if the socket cannot be opened, or the thread is interrupted
     */
    public static void serve(Synod synod, Path socket) throws IOException {
        serve(new LocalApplication(synod), socket);
    }

    static void serve(Application application, Path socket) throws IOException {
        Files.deleteIfExists(socket);
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(socket));
            while (server.isOpen()) {
                SocketChannel connection = server.accept();
                Thread.startVirtualThread(() -> answer(application, connection));
            }
        }
    }

    private static void answer(Application application, SocketChannel connection) {
        try (connection) {
            JsonNode request = JSON.readTree(Channels.newInputStream(connection).readAllBytes());
            Channels.newOutputStream(connection).write(JSON.writeValueAsBytes(call(application, request)));
        } catch (IOException _) {
            // The torture has ended, so nobody needs the answer.
        }
    }

    private static ObjectNode call(Application application, JsonNode request) {
        ObjectNode answer = JSON.createObjectNode();
        try {
            Method method = CALLS.get(request.path("call").asString(""));
            if (method == null) {
                throw new NoSuchMethodException(request.toString());
            }
            Object[] arguments = new Object[method.getParameterCount()];
            Arrays.setAll(arguments, i -> JSON.convertValue(request.path("arguments").get(i),
                    JSON.constructType(method.getGenericParameterTypes()[i])));
            return answer.putPOJO("result", method.invoke(application, arguments));
        } catch (ReflectiveOperationException | RuntimeException e) {
            Throwable thrown = e instanceof InvocationTargetException inside ? inside.getTargetException() : e;
            CallFailure failure = thrown instanceof CallFailure told ? told
                    : new CallFailure(Outcome.Kind.WRONG, String.valueOf(thrown));
            if (failure.kind() == Outcome.Kind.WRONG) {
                // The answer has only one line, so the stack trace goes into the log of this process.
                System.getLogger(ApplicationServer.class.getName()).log(System.Logger.Level.ERROR,
                        "No fault explains the failure of " + request, e);
            }
            return answer.put("failure", failure.kind().name()).put("message", failure.getMessage());
        }
    }
}
