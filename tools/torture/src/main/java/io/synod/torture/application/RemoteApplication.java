package io.synod.torture.application;

import static io.synod.torture.application.ApplicationServer.JSON;

import java.io.EOFException;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Calls the application behind an {@link ApplicationServer}. A call waits for as long as that process is halted. */
public final class RemoteApplication implements InvocationHandler {

    private final Path socket;

    private RemoteApplication(Path socket) {
        this.socket = socket;
    }

    /** Returns the application that listens at a socket, whichever process that is at the time of a call. */
    public static Application at(Path socket) {
        return (Application) Proxy.newProxyInstance(Application.class.getClassLoader(),
                new Class<?>[] {Application.class}, new RemoteApplication(socket));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
            throws IOException, ReflectiveOperationException {
        if (method.getDeclaringClass() == Object.class) {
            return method.invoke(this, arguments);
        }
        JsonNode answer = exchange(JSON.createObjectNode().put("call", method.getName())
                .putPOJO("arguments", arguments == null ? new Object[0] : arguments));
        if (answer.has("failure")) {
            throw new CallFailure(Outcome.Kind.valueOf(answer.path("failure").asString()),
                    answer.path("message").asString());
        }
        return method.getReturnType() == void.class ? null
                : JSON.convertValue(answer.get("result"), JSON.constructType(method.getGenericReturnType()));
    }

    private JsonNode exchange(JsonNode request) throws IOException {
        byte[] answer;
        try (SocketChannel connection = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            Channels.newOutputStream(connection).write(JSON.writeValueAsBytes(request));
            connection.shutdownOutput();
            answer = Channels.newInputStream(connection).readAllBytes();
        }
        if (answer.length == 0) {
            throw new EOFException("the application at " + socket + " has ended before its answer");
        }
        try {
            return JSON.readTree(answer);
        } catch (JacksonException e) {
            throw new IOException("the application at " + socket + " has ended within its answer", e);
        }
    }
}
